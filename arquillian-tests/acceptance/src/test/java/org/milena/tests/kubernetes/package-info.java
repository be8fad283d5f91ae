/**
 * Tests of the Helm chart and the plain manifest. The long ones run Kubernetes' real control plane in a network namespace, and play the kubelet.
 * They need root, bubblewrap, and the programs of Kubernetes and Helm on the path.
 */
package org.milena.tests.kubernetes;
