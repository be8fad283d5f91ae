// The login driver of sarama; see README.md in the folder above.
package main

import (
	"bufio"
	"crypto/sha512"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/Shopify/sarama"
	"github.com/xdg-go/scram"
)

type tokenProvider string

func (token tokenProvider) Token() (*sarama.AccessToken, error) {
	return &sarama.AccessToken{Token: string(token)}, nil
}

// sarama leaves the computations of SCRAM to the application.
type scramClient struct {
	*scram.ClientConversation
	hash scram.HashGeneratorFcn
}

func (c *scramClient) Begin(user, password, authorizationID string) error {
	client, err := c.hash.NewClient(user, password, authorizationID)
	if err == nil {
		c.ClientConversation = client.NewConversation()
	}
	return err
}

func configure(entries map[string]string) (*sarama.Config, error) {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Producer.Return.Successes = true
	config.Consumer.MaxWaitTime = 10 * time.Millisecond
	config.Metadata.Full = false
	ca, err := os.ReadFile(entries["ssl.ca.location"])
	if err != nil {
		return nil, err
	}
	config.Net.TLS.Enable = true
	config.Net.TLS.Config = &tls.Config{RootCAs: x509.NewCertPool()}
	config.Net.TLS.Config.RootCAs.AppendCertsFromPEM(ca)
	if entries["sasl.mechanism"] == "" {
		certificate, err := tls.LoadX509KeyPair(entries["ssl.certificate.location"], entries["ssl.key.location"])
		config.Net.TLS.Config.Certificates = []tls.Certificate{certificate}
		return config, err
	}
	sasl := &config.Net.SASL
	sasl.Enable = true
	sasl.Mechanism = sarama.SASLMechanism(entries["sasl.mechanism"])
	sasl.User, sasl.Password = entries["sasl.username"], entries["sasl.password"]
	sasl.TokenProvider = tokenProvider(sasl.Password)
	sasl.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient {
		if sasl.Mechanism == sarama.SASLTypeSCRAMSHA256 {
			return &scramClient{hash: scram.SHA256}
		}
		return &scramClient{hash: sha512.New}
	}
	return config, nil
}

func roundTrip(topic string, entries map[string]string) ([]byte, error) {
	config, err := configure(entries)
	if err != nil {
		return nil, err
	}
	client, err := sarama.NewClient([]string{entries["bootstrap.servers"]}, config)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	producer, err := sarama.NewSyncProducerFromClient(client)
	if err != nil {
		return nil, err
	}
	defer producer.Close()
	if _, _, err = producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(topic)}); err != nil {
		return nil, err
	}
	consumer, err := sarama.NewConsumerFromClient(client)
	if err != nil {
		return nil, err
	}
	partition, err := consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)
	if err != nil {
		return nil, err
	}
	defer partition.Close()
	return (<-partition.Messages()).Value, nil
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fields := strings.Split(lines.Text(), "\t")
		entries := map[string]string{}
		for _, entry := range fields[1:] {
			key, value, _ := strings.Cut(entry, "=")
			entries[key] = value
		}
		if value, err := roundTrip(fields[0], entries); err != nil {
			fmt.Println("error", err)
		} else {
			fmt.Println("read", string(value))
		}
	}
}
