"""The login driver of confluent-kafka; see README.md."""
import sys
import time

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Producer, TopicPartition


def produce(topic, config):
    outcomes = []
    producer = Producer(config, error_cb=outcomes.append)
    producer.produce(topic, topic, partition=0, on_delivery=lambda error, message: outcomes.append(error))
    while not outcomes:
        producer.poll(0.01)
    producer.purge()
    if outcomes[0]:
        raise KafkaException(outcomes[0])


def consume(topic, config):
    consumer = Consumer({**config, 'group.id': topic, 'enable.auto.commit': False, 'fetch.wait.max.ms': 10})
    try:
        consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING)])
        message = consumer.poll()
        if message.error():
            raise KafkaException(message.error())
        return message.value().decode()
    finally:
        consumer.close()


for line in sys.stdin.buffer:
    topic, *entries = line.decode().rstrip('\n').split('\t')
    config = dict(entry.split('=', 1) for entry in entries)
    if config.get('sasl.mechanism') == 'OAUTHBEARER':
        config['oauth_cb'] = lambda _, token=config['sasl.password']: (token, time.time() + 3600)
    try:
        produce(topic, config)
        print('read', consume(topic, config), flush=True)
    except KafkaException as e:
        print('error', e.args[0].name(), e.args[0].str(), flush=True)
