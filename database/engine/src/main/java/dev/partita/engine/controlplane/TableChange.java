package dev.partita.engine.controlplane;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiResponse;

/**
 * The change that a request makes to a table.
 *
 * @param table as it is to be stored. A status such as CREATING, UPDATING or DELETING, of the
 *     table, an index or time to live, makes the control plane do the work behind it
 * @param response for the client, once that is stored
 */
public record TableChange(TableDescriptor table, ApiResponse response) {}
