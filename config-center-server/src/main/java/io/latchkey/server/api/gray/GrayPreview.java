package io.latchkey.server.api.gray;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.delivery.DeliveryClient;
import java.util.List;

/** The instances that a gray release would select. */
@Message(response = "startGrayRelease")
public record GrayPreview(@JsonField(inline = true) Audience audience, int matching, List<DeliveryClient> clients) {}
