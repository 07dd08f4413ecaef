import{useState as p,html as l}from"../vendor/ui.js";import{ap as f,t as r,G as m,aL as v,af as $,aM as g,aH as w,aN as h,aO as k}from"./app.js";import"../vendor/diff.js";import{P as x}from"./config-ihypgkso.js";const z=["zip","properties","yaml","json","env"];async function B(e){const[i,{ArchiveError:a,zipKeys:n}]=await Promise.all([$(e),import("./archive-dsxjw1zv.js")]);try{return{content:n(i),warnings:[]}}catch(s){throw s instanceof a?new Error(r(s.message,s.details)):s}}async function F(e,i){const[a,n]=await Promise.all([$(e),g(e)]),s=a.map(o=>({key:o.key,valueBase64:w(h(o)),description:n.get(o.key)}));return k(e,{format:i,keys:s})}function P({ns:e,onClose:i}){const[a,n]=p("zip"),[s,o]=p([]),u=async()=>{o([]);const t=await(a==="zip"?B(e):F(e,a));return v(`${e}.${a}`,new Blob([t.content])),t.warnings},{submit:d,busy:b,error:c}=f(u,t=>t.length?o(t):i()),y=z.map(t=>l`<label class="choice">
      <input type="radio" name="format" value=${t} checked=${t===a} onChange=${()=>n(t)} />
      ${t==="zip"?r("export.zip"):r("export.file",{name:`${e}.${t}`})}</label>`);return l`<${m} small title=${r("export.title",{ns:e})} onClose=${i}><form onSubmit=${d}>
    ${y}
    <${x} ns=${e} />
    ${s.map(t=>l`<div class="banner warn" role="alert">${t}</div>`)}
    ${c&&l`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions">
      <button type="submit" id="export-now" class="primary" disabled=${b}>${r("file.save")}</button>
      <button type="button" onClick=${i}>${r("close")}</button></div>
  </form></${m}>`}export{P as ExportDialog};
