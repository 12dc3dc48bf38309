package dev.partita.server.access;

import dev.partita.access.audit.AuditLog;
import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.engine.metadata.TableCatalog;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What access control needs from its node.
 *
 * @param keepsData whether the server has a data directory and does not stand in for DynamoDB Local
 * @param host the configured listen address
 * @param directory the data directory
 * @param catalog that of the home region
 * @param regions those that the port serves, the home region first
 * @param transport to the other nodes of the cluster; null for a single node
 * @param audit null if there is no audit log
 * @param self the name of this node in its cluster; null for a single node
 * @param isReplicaIntact whether the metadata replica holds all that this node has confirmed
 */
public record AccessHost(
    AccessSettings settings,
    boolean keepsData,
    String host,
    Path directory,
    TableCatalog catalog,
    String accountId,
    List<String> regions,
    Clock clock,
    Scheduler scheduler,
    @Nullable Transport transport,
    @Nullable AuditLog audit,
    @Nullable NodeId self,
    BooleanSupplier isReplicaIntact) {}
