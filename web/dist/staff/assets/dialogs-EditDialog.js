import{$r as e,En as t,Tt as n,Ur as r,cn as i,ft as a,yt as o,zt as s}from"./shared.js";import{i as c,r as l}from"./labels.js";import{c as u,o as d}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let r=new Map(Object.entries(t).filter(([e,t])=>!u(e,t,n)))
,i=new Map(Object.entries(e))
;return[...new Set([`name`,...i.keys(),...r.keys()])].map(e=>({key:e,value:i.get(e)??``,isStored:!0,inherited:r.get(e)}))}
function g({contact:n,profile:i,onClose:s}){let{current:l}=e(i)
,u=l.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=r(u)
,g=r(h(l))
,{busy:v,error:y,run:b}=a()
,x=async()=>{let e={...d(l.attributes,g.value),add_identifiers:m(p.value,u),remove_identifiers:m(u,p.value)}
;(Object.values(e).every(e=>Object.keys(e).length===0)||await b(()=>n.edit(e)))&&s()
}
;return t(o,{title:c(`edit.title`),action:c(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:s,children:[t(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),t(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:r,rows:a,onChange:o}){let u=e(null)
,d=(e,t)=>o(a.map((n,r)=>r===e?{...n,...t}:n))
;return t(`fieldset`,{ref:u,class:`options`,children:[t(`legend`,{children:c(`edit.${r}s`)}),a.map((e,i)=>t(`div`,{class:`contact-row`,children:[t(v,{kind:r,row:e,onChange:e=>d(i,{key:e})}),t(`input`,{class:`field`,dir:`auto`,"aria-label":e.isStored?l(e.key):c(`edit.${r}Value`),value:e.value,placeholder:e.inherited,onInput:({currentTarget:e})=>d(i,{value:e.value})}),t(n,{bare:!0,small:!0,icon:s,iconLabel:c(`edit.remove`,{name:e.value||l(e.key)}),onClick:()=>o(a.filter(t=>t!==e))})]},i)),t(n,{bare:!0,small:!0,icon:i,onClick:()=>{o([...a,{key:r===`identifier`?f[0]:``,value:``}]),setTimeout(()=>u.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:c(`edit.${r}Add`)})]})}
function v({kind:e,row:n,onChange:r}){if(n.isStored)return t(`span`,{class:`cut soft`,children:l(n.key)});let i={class:`field`,"aria-label":c(`edit.${e}Key`),value:n.key}
;return e===`attribute`?t(`input`,{...i,required:n.value!==``,onInput:({currentTarget:e})=>r(e.value)}):t(`select`,{...i,onChange:({currentTarget:e})=>r(e.value),children:f.map(e=>t(`option`,{value:e,children:l(e)},e))})}
export{g as EditDialog};