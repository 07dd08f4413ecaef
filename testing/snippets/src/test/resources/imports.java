// The imports that every page assumes. The files in context/ add the imports and declarations of one page.
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.*;

import io.latchkey.client.*;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;

