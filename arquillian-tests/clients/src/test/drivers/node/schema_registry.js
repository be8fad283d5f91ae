// Produces and consumes Avro, Protobuf and JSON Schema through a schema registry, with a reference and a second version each.
// Arguments: confluent|kafkajs BOOTSTRAP REGISTRY_URL USER PASSWORD TOPIC_PREFIX. The topics PREFIX-avro, -protobuf and -json must exist.
// Prints "ok FORMAT" for each format, and ends with code 1 at the first failure.
const assert = require('node:assert/strict');
const { Kafka, Partitioners, logLevel } = require('kafkajs');

const [library, bootstrap, url, username, password, prefix] = process.argv.slice(2);
const kafka = new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.ERROR });

const FIRST = { item: '사과', address: { city: 'Köln' } };
const SECOND = { item: 'pear', address: { city: 'Oslo' }, note: 'ripe' };

// order(noteType) is version 1 without a type, version 2 with 'string', and incompatible with version 2 with the format's `wrongType`.
const FORMATS = {
  AVRO: {
    reference: 'shop.Address',
    wrongType: 'int',
    address: JSON.stringify({ type: 'record', name: 'Address', namespace: 'shop', fields: [{ name: 'city', type: 'string' }] }),
    order: type => JSON.stringify({ type: 'record', name: 'Order', namespace: 'shop', fields: [
      { name: 'item', type: 'string' }, { name: 'address', type: 'shop.Address' },
      ...(type ? [{ name: 'note', type, default: type === 'int' ? 0 : '' }] : [])] }),
  },
  PROTOBUF: {
    reference: `${prefix}/address.proto`,
    wrongType: 'double',
    address: 'syntax = "proto3"; package shop; message Address { string city = 1; }',
    order: type => `syntax = "proto3"; package shop; import "${prefix}/address.proto";
      message Order { string item = 1; Address address = 2; ${type ? `${type} note = 3;` : ''} }`,
  },
  JSON: {
    reference: 'urn:shop:address',
    wrongType: 'integer',
    address: JSON.stringify({ $id: 'urn:shop:address', type: 'object', properties: { city: { type: 'string' } } }),
    order: type => JSON.stringify({ type: 'object', additionalProperties: false,
      properties: { item: { type: 'string' }, address: { $ref: 'urn:shop:address' }, ...(type ? { note: { type } } : {}) } }),
  },
};

// Each library has write(noteType, value), which registers the schema and returns the bytes, and read(bytes), which uses a client without caches.
async function kafkajs(type, format, topic) {
  const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry');
  const connect = () => new SchemaRegistry({ host: url, auth: { username, password } });
  const writer = connect();
  await writer.register({ type, schema: format.address }, { subject: `${topic}-address` });
  const references = [{ name: format.reference, subject: `${topic}-address`, version: 1 }];
  return {
    async write(noteType, value) {
      const { id } = await writer.register({ type, schema: format.order(noteType), references }, { subject: `${topic}-value` });
      assert.equal(await writer.getLatestSchemaId(`${topic}-value`), id);
      return connect().encode(id, value);
    },
    read: bytes => connect().decode(bytes),
  };
}

async function confluent(type, format, topic) {
  const lib = require('@confluentinc/schemaregistry');
  const connect = () => new lib.SchemaRegistryClient({
    baseURLs: [url], basicAuthCredentials: { credentialsSource: 'USER_INFO', userInfo: `${username}:${password}` } });
  const name = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'Json' }[type];
  const read = bytes => new lib[`${name}Deserializer`](connect(), lib.SerdeType.VALUE, {}).deserialize(topic, bytes);
  if (type === 'PROTOBUF') {
    return { read, write: (noteType, value) => writeDescriptors(lib, connect(), topic, noteType, value) };
  }
  await connect().register(`${topic}-address`, { schemaType: type, schema: format.address });
  const references = [{ name: format.reference, subject: `${topic}-address`, version: 1 }];
  return {
    read,
    async write(noteType, value) {
      const schema = { schemaType: type, schema: format.order(noteType), references };
      const id = await connect().register(`${topic}-value`, schema);
      assert.equal(await connect().getId(`${topic}-value`, schema), id);
      return new lib[`${name}Serializer`](connect(), lib.SerdeType.VALUE, { useLatestVersion: true, validate: true }).serialize(topic, value);
    },
  };
}

// Confluent's Protobuf serializer registers descriptors by itself, each import under its path, which contains a slash.
function writeDescriptors(lib, client, topic, noteType, value) {
  const { create, createFileRegistry } = require('@bufbuild/protobuf');
  const { FileDescriptorSetSchema, FieldDescriptorProto_Type: Type } = require('@bufbuild/protobuf/wkt');
  const field = (name, number, type, typeName) => ({ name, jsonName: name, number, label: 1, type, typeName });
  const file = (name, dependency, message, fields) =>
    ({ name, dependency, package: 'shop', syntax: 'proto3', messageType: [{ name: message, field: fields }] });
  const order = createFileRegistry(create(FileDescriptorSetSchema, { file: [
    file(FORMATS.PROTOBUF.reference, [], 'Address', [field('city', 1, Type.STRING)]),
    file('order.proto', [FORMATS.PROTOBUF.reference], 'Order', [field('item', 1, Type.STRING), field('address', 2, Type.MESSAGE, '.shop.Address'),
      ...(noteType ? [field('note', 3, Type[noteType.toUpperCase()])] : [])]),
  ] })).getMessage('shop.Order');
  const serializer = new lib.ProtobufSerializer(client, lib.SerdeType.VALUE, { autoRegisterSchemas: true });
  serializer.registry.add(order);
  return serializer.serialize(topic, create(order, value));
}

async function consume(topics, count) {
  const consumer = kafka.consumer({ groupId: prefix, maxWaitTimeInMs: 100 });
  const values = new Map(topics.map(topic => [topic, []]));
  await consumer.subscribe({ topics, fromBeginning: true });
  await new Promise((resolve, reject) => consumer.run({ eachMessage: async ({ topic, message }) => {
    values.get(topic).push(message.value);
    if (--count === 0) resolve();
  } }).catch(reject));
  await consumer.disconnect();
  return values;
}

async function main() {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  const codecs = new Map();
  for (const [type, format] of Object.entries(FORMATS)) {
    const topic = `${prefix}-${type.toLowerCase()}`;
    const codec = await { confluent, kafkajs }[library](type, format, topic);
    await producer.send({ topic, messages: [{ value: await codec.write(null, FIRST) }, { value: await codec.write('string', SECOND) }] });
    await assert.rejects(codec.write(format.wrongType, FIRST), /incompatible with an earlier schema.*note/s);
    codecs.set(topic, { type, codec });
  }
  await producer.disconnect();
  for (const [topic, values] of await consume([...codecs.keys()], 2 * codecs.size)) {
    const { type, codec } = codecs.get(topic);
    const decoded = await Promise.all(values.map(codec.read));
    assert.deepEqual(JSON.parse(JSON.stringify(decoded, (key, value) => key === '$typeName' ? undefined : value)), [FIRST, SECOND]);
    assert.notEqual(values[0].readInt32BE(1), values[1].readInt32BE(1));
    console.log(`ok ${type}`);
  }
}

main().then(() => process.exit(0), error => {
  console.error(error);
  process.exit(1);
});
