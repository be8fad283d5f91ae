#!/bin/bash
# listener.sh [ROUNDS=5] [SECONDS=8]: a listener method beside a message-driven bean, in one WildFly and with the broker in it.
#
# Both do the same work, in turn: "receive" and "receive-batch" of artemis.sh, whose server, application and environment variables apply.
# The target is that the method's median rate is at least that of the bean's slowest round. Exits with 1 if it is missed.
WORKLOADS=methods exec "$(dirname "$0")/artemis.sh" "${1:-5}" "${2:-8}"
