package io.latchkey.testing.faults.report;

import java.util.Locale;

/** A minimal builder for SVG drawings. */
final class Svg {
    private final StringBuilder body = new StringBuilder();

    void rect(double x, double y, double width, double height, String fill, double opacity, String tooltip) {
        body.append(String.format(
                Locale.ROOT,
                "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s' opacity='%.2f'>%s</rect>%n",
                x,
                y,
                width,
                height,
                fill,
                opacity,
                tooltip.isEmpty() ? "" : "<title>" + escape(tooltip) + "</title>"));
    }

    void dot(double x, double y, double radius, String fill) {
        body.append(
                String.format(Locale.ROOT, "<circle cx='%.1f' cy='%.1f' r='%.1f' fill='%s'/>%n", x, y, radius, fill));
    }

    /** @param anchor start, middle or end */
    void text(double x, double y, String anchor, int size, String text) {
        body.append(String.format(
                Locale.ROOT,
                "<text x='%.1f' y='%.1f' text-anchor='%s' font-size='%d'>%s</text>%n",
                x,
                y,
                anchor,
                size,
                escape(text)));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    String finish(int width, int height) {
        return "<svg xmlns='http://www.w3.org/2000/svg' width='" + width + "' height='" + height
                + "' font-family='sans-serif' fill='#222'>\n<rect width='100%' height='100%' fill='white'/>\n" + body
                + "</svg>\n";
    }
}
