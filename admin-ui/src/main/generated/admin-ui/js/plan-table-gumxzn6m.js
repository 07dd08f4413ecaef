import{useState as u,html as a}from"../vendor/ui.js";import{e as v,t,au as w,c_ as p,f as k,aW as x,av as S,ak as b,aw as C}from"./app.js";const y=500,V=({step:{key:l,after:o},onEdit:s})=>a`<textarea class="mono" rows=${Math.min(8,o.value.split(`
`).length)} spellcheck=${!1}
  aria-label=${t("key.editor",{name:l})} defaultValue=${o.value}
  onInput=${r=>s(l,{value:r.target.value.replaceAll(`
`,x(o.value)),encoding:"utf-8"})}></textarea>`;function A({steps:l,open:o="",left:s=[],onLeft:r,onEdit:d,linkOf:h}){const[c,m]=u(o),[$,f]=u(y),g=({key:e,before:n,after:i})=>a`<tr key="seen"><td colspan="5"><${S} name=${e} before=${n??b} after=${i??b}
    labels=${[n&&!n.version?t("history.now"):C(n),t(i?"publish.after":"publish.deleted")]} /></td></tr>`;return a`<table class="plan stacked"><tbody>${l.slice(0,$).map(e=>a`<tr key=${e.key}>
      ${r&&l.length>1&&a`<td><input type="checkbox" aria-label=${e.key} checked=${!s.includes(e.key)}
        onChange=${n=>r(n.target.checked?s.filter(i=>i!==e.key):[...s,e.key])} /></td>`}
      <th scope="row" class="mono long">${h?.(e.key)??v(e.key)}</th><td><span class="badge flat ${e.after?"":"bad"}">${t(`import.${e.kind}`)}</span></td>
      <td class="plan-change">${d&&e.after&&w(e.after)?a`<${V} step=${e} onEdit=${d} />`:a`<${p} name=${e.key} before=${e.before} after=${e.after} />`}</td>
      <td class="row-actions"><button type="button" class="plain" aria-expanded=${String(c===e.key)} aria-label=${`${t("releases.see")} ${e.key}`}
        onClick=${()=>m(c===e.key?"":e.key)}>${t("releases.see")}</button></td></tr>
    ${c===e.key&&g(e)}`)}</tbody></table>
  ${l.length>$&&a`<p class="row"><span class="quiet">${t("delivery.cut",{shown:k($),total:k(l.length)})}</span>
    <button type="button" onClick=${()=>f($+y)}>${t("timeline.more")}</button></p>`}`}export{A as P};
