// The login driver of KafkaJS; see README.md in the folder above.
const fs = require('fs');
const {Kafka, Partitioners, logLevel} = require('kafkajs');

function client(config) {
  const file = key => config[key] && fs.readFileSync(config[key]);
  const password = config['sasl.password'];
  return new Kafka({
    brokers: [config['bootstrap.servers']], logLevel: logLevel.NOTHING, connectionTimeout: 60000, authenticationTimeout: 60000,
    ssl: {ca: file('ssl.ca.location'), cert: file('ssl.certificate.location'), key: file('ssl.key.location')},
    sasl: config['sasl.mechanism'] && {
      mechanism: config['sasl.mechanism'], username: config['sasl.username'], password, oauthBearerProvider: async () => ({value: password})},
  });
}

async function roundTrip(topic, kafka) {
  const producer = kafka.producer({createPartitioner: Partitioners.DefaultPartitioner});
  const consumer = kafka.consumer({groupId: topic, maxWaitTimeInMs: 10});
  try {
    await producer.connect();
    await producer.send({topic, messages: [{value: topic}]});
    await consumer.connect();
    await consumer.subscribe({topic, fromBeginning: true});
    return await new Promise((resolve, reject) => consumer.run({eachMessage: async ({message}) => resolve(message.value)}).catch(reject));
  } finally {
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
  }
}

(async () => {
  for (const line of fs.readFileSync(0, 'utf8').trimEnd().split('\n')) {
    const [topic, ...entries] = line.split('\t');
    const config = Object.fromEntries(entries.map(entry => entry.split(/=(.*)/)));
    console.log(await roundTrip(topic, client(config)).then(value => `read ${value}`, error => `error ${error.name} ${error.message}`));
  }
  process.exit();
})();
