import{html as s}from"../vendor/ui.js";import{E as $,V as b,t,F as c,G as r,H as p,I as k,J as v,K as g}from"./app.js";function y({ns:f,name:l,draft:o,theirs:n,onDecided:i,onClose:a}){const u=()=>{const m={theirs:c(n),mine:t("conflict.mine")},e=v(o,n,m);e.conflicts&&g(t("conflict.marked",{n:e.conflicts}),"bad"),i(e.draft,e.conflicts===0)};return s`<${$} title=${t("publish.title",{name:`${f}/${l}`})} onClose=${a}><div class="conflict">
    <div class="banner warn" role="alert">${n.version?t("conflict.text",{n:n.version,author:n.author||"–"}):t("conflict.deleted")}</div>
    <h3>${t("conflict.they")}</h3>
    <${b} name=${l} before=${o.base} after=${n} labels=${[c(o.base),c(n)]} />
    <h3>${t("conflict.you")}</h3>
    <${b} name=${l} before=${o.base} after=${o} labels=${[c(o.base),t("conflict.mine")]} />
    <div class="actions">
      <button type="button" onClick=${a}>${t("cancel")}</button>
      <button type="button" id="take-theirs" onClick=${()=>i(r(n),!1)}>${t("conflict.take")}</button>
      <button type="button" id="keep-mine" onClick=${()=>i(p(o,n),!0)}>${t("conflict.keep")}</button>
      ${k(o,n)&&s`
        <button type="button" id="merge" class="primary" onClick=${u}>${t("conflict.merge")}</button>`}
    </div>
  </div></${$}>`}export{y as ConflictDialog};
