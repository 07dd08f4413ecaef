import { onContentUpdated, useData } from "vitepress";
import DefaultTheme from "vitepress/theme";
import { defineComponent, h, watch } from "vue";
import { drawDiagrams } from "./diagrams.mjs";
import "./style.css";

export default {
  extends: DefaultTheme,
  Layout: defineComponent(() => {
    const { isDark } = useData();
    onContentUpdated(() => drawDiagrams(isDark.value));
    watch(isDark, drawDiagrams);
    return () => h(DefaultTheme.Layout);
  }),
};
