"""The login driver of kafka-python; see README.md."""
import sys

from kafka import KafkaConsumer, KafkaProducer, TopicPartition
from kafka.errors import KafkaError

OPTIONS = {
    'bootstrap.servers': 'bootstrap_servers', 'security.protocol': 'security_protocol', 'ssl.ca.location': 'ssl_cafile',
    'ssl.certificate.location': 'ssl_certfile', 'ssl.key.location': 'ssl_keyfile', 'sasl.mechanism': 'sasl_mechanism',
    'sasl.username': 'sasl_plain_username', 'sasl.password': 'sasl_plain_password'}


class TokenProvider:
    def __init__(self, token):
        self.token = lambda: token


def round_trip(topic, options):
    producer = KafkaProducer(max_block_ms=120000, **options)
    try:
        producer.send(topic, topic.encode(), partition=0).get()
    finally:
        producer.close()
    consumer = KafkaConsumer(auto_offset_reset='earliest', fetch_max_wait_ms=10, **options)
    try:
        consumer.assign([TopicPartition(topic, 0)])
        return next(consumer).value.decode()
    finally:
        consumer.close()


for line in sys.stdin.buffer:
    topic, *entries = line.decode().rstrip('\n').split('\t')
    config = dict(entry.split('=', 1) for entry in entries)
    options = {OPTIONS[key]: value for key, value in config.items() if key in OPTIONS}
    options['sasl_oauth_token_provider'] = TokenProvider(config.get('sasl.password'))
    options['api_version_auto_timeout_ms'] = int(config['api.version.request.timeout.ms'])
    try:
        print('read', round_trip(topic, options), flush=True)
    except KafkaError as e:
        print('error', type(e).__name__, e, flush=True)
