package dev.partita.protocol.binding;

import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.protocol.json.StructureValue;

/** Makes typed requests of one operation. */
public interface RequestBinding {

  /**
   * Makes the typed request from {@code input}, which satisfies the constraints of the model.
   *
   * @param names resolves table names and remembers which were sent as ARNs
   * @throws ApiException a ValidationException if a member is not supported by Partita
   */
  ApiRequest bind(StructureValue input, TableNames names);
}
