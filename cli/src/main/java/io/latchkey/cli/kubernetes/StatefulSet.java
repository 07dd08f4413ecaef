package io.latchkey.cli.kubernetes;

/**
 * The desired state of the servers.
 *
 * @param revision identifies the chart and its values, or is empty
 * @param templateRevision identifies the pod template, or is empty until Kubernetes has processed the latest change
 */
record StatefulSet(int replicas, String revision, String templateRevision) {}
