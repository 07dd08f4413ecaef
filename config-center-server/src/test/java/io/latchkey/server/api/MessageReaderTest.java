package io.latchkey.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.api.problem.Problem;
import io.latchkey.server.http.support.JsonEncoder;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageReaderTest {
    enum Mode {
        READ,
        WRITE
    }

    record Part(@JsonField(min = 1, max = 9) int size) {}

    @SuppressWarnings("NullableOptional")
    record Sample(
            String key,
            @JsonField(writeNull = true) @Nullable Long atMs,
            @Nullable Mode mode,
            @JsonField(name = "default", omitEmpty = true) boolean isDefault,
            @JsonField(omitEmpty = true) long count,
            @JsonField(omitEmpty = true) List<Part> parts,
            @JsonField(omitEmpty = true) Map<String, String> labels,
            @Nullable Optional<Part> plan,
            @JsonField(inline = true) @Nullable Part extra) {}

    private static Map<String, Object> parse(String json) {
        return new JsonObject(json.replace('\'', '"')).getMap();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'k','atMs':null}",
                "{'key':'k','atMs':null,'plan':null}",
                "{'key':'k','atMs':5,'mode':'WRITE','default':true,'count':9007199254740993,'parts':[{'size':1}],"
                        + "'labels':{'a':'b'},'plan':{'size':2},'size':3}"
            })
    void json_survives_a_round_trip(String json) {
        Sample sample = MessageReader.request(parse(json), Sample.class);

        assertThat(MessageReader.response(parse(json), Sample.class)).isEqualTo(sample);
        assertThat(JsonEncoder.encode(sample)).hasToString(json.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                      | "key" is required and must not be empty
            {'key':''}                              | "key" is required and must not be empty
            {'key':1}                               | "key" must be a string
            {'key':'k','default':null}              | "default" must be true or false
            {'key':'k','mode':'read'}               | "mode" must be one of READ, WRITE
            {'key':'k','count':1.5}                 | "count" must be an integer
            {'key':'k','size':10}                   | "size" must be a number from 1 to 9
            {'key':'k','parts':{}}                  | "parts" must be an array
            {'key':'k','parts':[null]}              | parts[0] must be an object
            {'key':'k','parts':[{'size':1},{}]}     | "size" is required (in parts[1])
            {'key':'k','labels':{'a':1}}            | "a" must be a string (in labels)
            {'key':'k','plan':{'size':1,'sise':1}}  | unknown field "sise": supported fields are size (in plan)
            """)
    void invalid_request_names_the_field_and_the_rule(String json, String message) {
        assertThatThrownBy(() -> MessageReader.request(parse(json), Sample.class))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessage(message);
    }

    @Test
    void present_fields_select_the_alternative_of_a_sealed_component() {
        Problem held = new Problem("t", "", 409, "", null, new Problem.Held(null, 2));

        assertThat(MessageReader.response(new JsonObject(JsonEncoder.encode(held)).getMap(), Problem.class))
                .isEqualTo(held);
    }

    @Test
    void a_whole_floating_point_number_is_an_integer() {
        assertThat(MessageReader.request(parse("{'size':6.0}"), Part.class)).isEqualTo(new Part(6));
    }

    @Test
    void response_may_have_unknown_fields_but_must_have_required_ones() {
        assertThat(MessageReader.response(parse("{'size':10,'newer':1}"), Part.class))
                .isEqualTo(new Part(10));
        assertThatThrownBy(() -> MessageReader.response(parse("{'renamed':1}"), Part.class))
                .hasMessage("\"size\" is required");
    }
}
