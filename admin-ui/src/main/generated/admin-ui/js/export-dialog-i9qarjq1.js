import{useState as m,html as l}from"../vendor/ui.js";import{aj as y,t as r,E as p,aD as g,ab as $,aE as u,aF as w,az as k,aG as z}from"./app.js";import{P as x}from"./config-mtkf4i23.js";const F=["zip","properties","yaml","json","env"];async function S(a){const[s,{zipSync:e}]=await Promise.all([$(a),import("../vendor/zip.js")]),n=Object.fromEntries(s.map(i=>[i.key,[u(i),{mtime:i.timeMs}]]));return{content:e(n),warnings:[]}}async function j(a,s){const[e,n]=await Promise.all([$(a),w(a)]),i=e.map(o=>({key:o.key,valueBase64:k(u(o)),description:n.get(o.key)}));return z(a,{format:s,keys:i})}function B({ns:a,onClose:s}){const[e,n]=m("zip"),[i,o]=m([]),b=async()=>{o([]);const t=await(e==="zip"?S(a):j(a,e));return g(`${a}.${e}`,new Blob([t.content])),t.warnings},{submit:d,busy:f,error:c}=y(b,t=>t.length?o(t):s()),v=F.map(t=>l`<label class="choice">
      <input type="radio" name="format" value=${t} checked=${t===e} onChange=${()=>n(t)} />
      ${t==="zip"?r("export.zip"):r("export.file",{name:`${a}.${t}`})}</label>`);return l`<${p} small title=${r("export.title",{ns:a})} onClose=${s}><form onSubmit=${d}>
    ${v}
    <${x} ns=${a} />
    ${i.map(t=>l`<div class="banner warn" role="alert">${t}</div>`)}
    ${c&&l`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions">
      <button type="submit" id="export-now" class="primary" disabled=${f}>${r("file.save")}</button>
      <button type="button" onClick=${s}>${r("close")}</button></div>
  </form></${p}>`}export{B as ExportDialog};
