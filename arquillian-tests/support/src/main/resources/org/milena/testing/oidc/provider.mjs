// The program behind MockOidcProvider: oauth2-mock-server with a login form, client authentication and mandatory PKCE.
// Arguments: port, client secret. It exits when its standard input closes.
import {createServer} from 'node:http';
import {OAuth2Issuer, OAuth2Service} from 'oauth2-mock-server';

const [port, clientSecret] = process.argv.slice(1);
const issuer = new OAuth2Issuer();
issuer.url = `http://localhost:${port}`;
await issuer.keys.generate('RS256');
const service = new OAuth2Service(issuer);
const logins = new Map(); // by authorization code and by access token

function client(request) {
  const basic = /^Basic (.*)/.exec(request.headers.authorization ?? '');
  return basic ? Buffer.from(basic[1], 'base64').toString().split(':').map(part => decodeURIComponent(part.replaceAll('+', ' ')))
    : [request.body.client_id, request.body.client_secret];
}

service.on('beforeWellKnownOpenIdConfiguration', response => {
  response.body.authorization_endpoint = `${issuer.url}/login`;
});

// A real click at the provider makes the return to the client a cross-site navigation.
service.addRoute('GET', '/login', (request, response) => {
  const escape = text => text.replace(/[&"<]/g, character => `&#${character.charCodeAt(0)};`);
  const fields = Object.entries(request.query).map(([name, value]) => `<input type="hidden" name="${escape(name)}" value="${escape(value)}">`);
  response.setHeader('Content-Type', 'text/html; charset=utf-8');
  response.end(`<form action="/authorize">${fields.join('')}<input id="claims" name="claims"><button id="login">Log in</button></form>`);
});

service.on('beforeAuthorizeRedirect', ({url}, request) => {
  logins.set(url.searchParams.get('code'), {claims: JSON.parse(request.query.claims ?? '{}'), userinfo: JSON.parse(request.query.userinfo ?? '{}'),
    signature: request.query.signature});
});

service.on('beforeTokenSigning', ({payload}, request) => {
  const machine = request.body.grant_type === 'client_credentials';
  Object.assign(payload, machine ? {sub: client(request)[0], aud: 'kafka', ...JSON.parse(request.body.claims ?? '{}')}
    : logins.get(request.body.code)?.claims);
});

service.on('beforeResponse', (response, request) => {
  const login = logins.get(request.body.code);
  if (client(request)[1] !== clientSecret) {
    Object.assign(response, {statusCode: 401, body: {error: 'invalid_client'}});
  } else if (request.body.grant_type === 'authorization_code' && !(login && request.body.code_verifier)) {
    Object.assign(response, {statusCode: 400, body: {error: 'invalid_grant'}});
  } else if (login) {
    logins.delete(request.body.code);
    logins.set(`Bearer ${response.body.access_token}`, login);
    const [header, payload] = response.body.id_token.split('.');
    if (login.signature === 'none') response.body.id_token = `${Buffer.from('{"alg":"none"}').toString('base64url')}.${payload}.`;
    if (login.signature === 'wrong') response.body.id_token = `${header}.${payload}.${response.body.access_token.split('.')[2]}`;
  }
});

service.on('beforeUserinfo', (response, request) => Object.assign(response.body, logins.get(request.headers.authorization)?.userinfo));

createServer(service.requestHandler).listen(Number(port), '127.0.0.1', () => console.log('ready'));
process.stdin.on('end', () => process.exit()).resume();
