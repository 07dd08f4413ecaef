import{useState as m,html as l}from"../vendor/ui.js";import{ao as y,t as r,E as p,aJ as g,ae as $,aK as u,aL as w,aF as k,aM as x}from"./app.js";import{P as z}from"./config-olhw2drw.js";const F=["zip","properties","yaml","json","env"];async function S(e){const[s,{zipSync:a}]=await Promise.all([$(e),import("../vendor/zip.js")]),n=Object.fromEntries(s.map(i=>[i.key,[u(i),{mtime:i.timeMs}]]));return{content:a(n),warnings:[]}}async function B(e,s){const[a,n]=await Promise.all([$(e),w(e)]),i=a.map(o=>({key:o.key,valueBase64:k(u(o)),description:n.get(o.key)}));return x(e,{format:s,keys:i})}function P({ns:e,onClose:s}){const[a,n]=m("zip"),[i,o]=m([]),b=async()=>{o([]);const t=await(a==="zip"?S(e):B(e,a));return g(`${e}.${a}`,new Blob([t.content])),t.warnings},{submit:d,busy:f,error:c}=y(b,t=>t.length?o(t):s()),v=F.map(t=>l`<label class="choice">
      <input type="radio" name="format" value=${t} checked=${t===a} onChange=${()=>n(t)} />
      ${t==="zip"?r("export.zip"):r("export.file",{name:`${e}.${t}`})}</label>`);return l`<${p} small title=${r("export.title",{ns:e})} onClose=${s}><form onSubmit=${d}>
    ${v}
    <${z} ns=${e} />
    ${i.map(t=>l`<div class="banner warn" role="alert">${t}</div>`)}
    ${c&&l`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions">
      <button type="submit" id="export-now" class="primary" disabled=${f}>${r("file.save")}</button>
      <button type="button" onClick=${s}>${r("close")}</button></div>
  </form></${p}>`}export{P as ExportDialog};
