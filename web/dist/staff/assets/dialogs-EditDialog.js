import{At as e,Hr as t,Mr as n,Qt as r,gn as i,gt as a,rt as o,ut as s}from"./shared.js";import{i as c,r as l}from"./labels.js";import{c as u,o as d}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let r=new Map(Object.entries(t).filter(([e,t])=>!u(e,t,n)))
,i=new Map(Object.entries(e))
;return[...new Set([`name`,...i.keys(),...r.keys()])].map(e=>({key:e,value:i.get(e)??``,isStored:!0,inherited:r.get(e)}))}
function g({contact:e,profile:r,onClose:a}){let{current:l}=t(r)
,u=l.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=n(u)
,g=n(h(l))
,{busy:v,error:y,run:b}=o()
,x=async()=>{let t={...d(l.attributes,g.value),add_identifiers:m(p.value,u),remove_identifiers:m(u,p.value)}
;(Object.values(t).every(e=>Object.keys(e).length===0)||await b(()=>e.edit(t)))&&a()
}
;return i(s,{title:c(`edit.title`),action:c(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:a,children:[i(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),i(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:n,rows:o,onChange:s}){let u=t(null)
,d=(e,t)=>s(o.map((n,r)=>r===e?{...n,...t}:n))
;return i(`fieldset`,{ref:u,class:`options`,children:[i(`legend`,{children:c(`edit.${n}s`)}),o.map((t,r)=>i(`div`,{class:`contact-row`,children:[i(v,{kind:n,row:t,onChange:e=>d(r,{key:e})}),i(`input`,{class:`field`,dir:`auto`,"aria-label":t.isStored?l(t.key):c(`edit.${n}Value`),value:t.value,placeholder:t.inherited,onInput:({currentTarget:e})=>d(r,{value:e.value})}),i(a,{bare:!0,small:!0,icon:e,iconLabel:c(`edit.remove`,{name:t.value||l(t.key)}),onClick:()=>s(o.filter(e=>e!==t))})]},r)),i(a,{bare:!0,small:!0,icon:r,onClick:()=>{s([...o,{key:n===`identifier`?f[0]:``,value:``}]),setTimeout(()=>u.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:c(`edit.${n}Add`)})]})}
function v({kind:e,row:t,onChange:n}){if(t.isStored)return i(`span`,{class:`cut soft`,children:l(t.key)});let r={class:`field`,"aria-label":c(`edit.${e}Key`),value:t.key}
;return e===`attribute`?i(`input`,{...r,required:t.value!==``,onInput:({currentTarget:e})=>n(e.value)}):i(`select`,{...r,onChange:({currentTarget:e})=>n(e.value),children:f.map(e=>i(`option`,{value:e,children:l(e)},e))})}
export{g as EditDialog};