package io.latchkey.spring;

import java.util.List;

/** @param documents empty unless the key is a file */
record KeyContent(String text, List<PropertyDocument> documents) {}
