#!/bin/bash
# queue-bean.sh [ROUNDS=3] [SECONDS=8]: a message-driven bean in queue mode, Milena beside ActiveMQ Artemis in one WildFly.
#
# A topic of one partition, or a queue, is filled with messages of 1 KiB. For each, one of 32 workers waits 10 ms and inserts a row, in an XA
# transaction with the acknowledgement. The server, the application and the environment variables are those of artemis.sh.
# The target is at least Artemis' rate. Exits with 1 if it is missed.
WORKLOADS=queue exec "$(dirname "$0")/artemis.sh" "$@"
