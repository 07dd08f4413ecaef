import{html as s}from"../vendor/ui.js";import{G as $,t,H as p,I as k,J as v,K as g,M as y}from"./app.js";import{V as b,v as c}from"./config-ihypgkso.js";import"../vendor/diff.js";function C({title:f,text:m,name:l,draft:o,theirs:n,onDecided:i,onClose:a}){const r=()=>{const u={theirs:c(n),mine:t("conflict.mine")},e=g(o,n,u);e.conflicts&&y(t("conflict.marked",{n:e.conflicts}),"bad"),i(e.draft,e.conflicts===0)};return s`<${$} title=${f} onClose=${a}><div class="conflict">
    <div class="banner warn" role="alert">${m}</div>
    <h3>${t("conflict.they")}</h3>
    <${b} name=${l} before=${o.base} after=${n} labels=${[c(o.base),c(n)]} />
    <h3>${t("conflict.you")}</h3>
    <${b} name=${l} before=${o.base} after=${o} labels=${[c(o.base),t("conflict.mine")]} />
    <div class="actions">
      <button type="button" onClick=${a}>${t("cancel")}</button>
      <button type="button" id="take-theirs" onClick=${()=>i(p(n),!1)}>${t("conflict.take")}</button>
      <button type="button" id="keep-mine" onClick=${()=>i(k(o,n),!0)}>${t("conflict.keep")}</button>
      ${v(o,n)&&s`
        <button type="button" id="merge" class="primary" onClick=${r}>${t("conflict.merge")}</button>`}
    </div>
  </div></${$}>`}export{C as ConflictDialog};
