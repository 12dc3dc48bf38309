/**
 * Application Auto Scaling for the provisioned throughput of tables and global indexes: targets,
 * policies with their alarms, scheduled actions and what they did.
 */
@NullMarked
package dev.partita.monitoring.scaling;

import org.jspecify.annotations.NullMarked;
