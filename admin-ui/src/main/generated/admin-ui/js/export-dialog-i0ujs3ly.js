import{useState as m,html as l}from"../vendor/ui.js";import{V as y,t as r,Y as p,c2 as g,cX as $,a6 as u,at as w,d8 as k,db as x}from"./app.js";const z=["zip","properties","yaml","json","env"];async function S(e){const[a,{zipSync:s}]=await Promise.all([$(e),import("../vendor/zip.js")]),n=Object.fromEntries(a.map(i=>[i.key,[u(i),{mtime:i.timeMs}]]));return{content:s(n),warnings:[]}}async function B(e,a){const[s,n]=await Promise.all([$(e),w(e)]),i=s.map(o=>({key:o.key,valueBase64:k(u(o)),description:n.get(o.key)}));return x(e,{format:a,keys:i})}function F({ns:e,onClose:a}){const[s,n]=m("zip"),[i,o]=m([]),b=async()=>{o([]);const t=await(s==="zip"?S(e):B(e,s));return g(`${e}.${s}`,new Blob([t.content])),t.warnings},{submit:d,busy:f,error:c}=y(b,t=>t.length?o(t):a()),v=z.map(t=>l`<label class="choice">
      <input type="radio" name="format" value=${t} checked=${t===s} onChange=${()=>n(t)} />
      ${t==="zip"?r("export.zip"):r("export.file",{name:`${e}.${t}`})}</label>`);return l`<${p} small title=${r("export.title",{ns:e})} onClose=${a}><form onSubmit=${d}>
    ${v}
    ${i.map(t=>l`<div class="banner warn" role="alert">${t}</div>`)}
    ${c&&l`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions">
      <button type="submit" id="export-now" class="primary" disabled=${f}>${r("file.save")}</button>
      <button type="button" onClick=${a}>${r("close")}</button></div>
  </form></${p}>`}export{F as ExportDialog};
