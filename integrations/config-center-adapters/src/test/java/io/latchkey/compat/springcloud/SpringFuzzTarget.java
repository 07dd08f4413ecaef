package io.latchkey.compat.springcloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.compat.common.MalformedFileException;
import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.compat.common.PropertyFileParser;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.testing.FuzzTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Fuzz target for the files, profile expressions and placeholders that are served to Spring Cloud Config clients. */
public final class SpringFuzzTarget {
    private static final String YAML = """
            spring.profiles: {include: [eu], group: {prod: "db, mq"}}
            hosts: [a, "${other:b}"]
            text: "${hosts[0]} ${none:${hosts[1]}} \\\\${x}"
            ---
            spring.config.activate: {on-profile: "prod & !(eu | us), db", on-cloud-platform: kubernetes}
            hosts: [c]
            """;
    private static final String PROPERTIES = """
            spring.profiles.include=eu
            text=${a:b} ${${a:key}} \\\\${x}
            #---
            spring.config.activate.on-profile=eu | us
            list[]=1,2
            """;

    private SpringFuzzTarget() {}

    public static FuzzTarget create() {
        return FuzzTarget.anyOf(
                FuzzTarget.ofText(text -> serve("application.yaml", text), YAML),
                FuzzTarget.ofText(text -> serve("application.properties", text), PROPERTIES),
                FuzzTarget.ofText(text -> serve("db/application-prod.properties", text), PROPERTIES));
    }

    private static boolean serve(String key, String text) {
        try {
            List<PropertyDocument> documents = PropertyFileParser.read(key, text.getBytes(UTF_8));
            List<String> profiles = ProfileGroups.expand(List.of("prod"), documents);
            OverridingProperties overriding = new OverridingProperties();
            List<PropertyDocument> active = new ArrayList<>();
            for (PropertyDocument document : documents) {
                if (document.isActiveFor(profiles)) {
                    active.add(overriding.removeFrom(document));
                    overriding.add(document);
                }
            }
            Map<String, Object> merged = PropertyDocument.merged(active);
            PlaceholderResolver.of(text, name -> Objects.toString(merged.get(name), null));
            return true;
        } catch (MalformedFileException | ProblemException e) {
            return false;
        }
    }
}
