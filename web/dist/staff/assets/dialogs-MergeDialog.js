import{En as e,Xr as t,bt as n,ft as r,yt as i}from"./shared.js";import{i as a,n as o,r as s,t as c}from"./labels.js";import{s as l}from"./contacts.js";function u({contact:u,profile:d,other:f,onClose:p}){let m=t(!1)
,h=t(new Map)
,{busy:g,error:_,run:v}=r()
,[y,b]=m.value?[f,d]:[d,f]
,x=l(d.attributes,f.attributes??{}).map(({key:e,values:t})=>({key:e,values:t,kept:h.value.get(e)??t[+!!m.value]}))
,S=async()=>{let e=Object.fromEntries(x.map(({key:e,kept:t})=>[e,t]))
;await v(()=>u.merge(y.contact_id,b.contact_id,e))&&p()
}
;return e(i,{title:a(`merge.title`),action:a(`merge.go`),disabled:g.value,error:_.value,onSubmit:()=>void S(),onClose:p,children:[e(`p`,{class:`soft`,children:a(`merge.hint`)}),e(`fieldset`,{class:`options`,children:[e(`legend`,{children:a(`merge.survivor`)}),[d,f].map(t=>e(n,{name:`survivor`,value:t.contact_id,checked:t===y,detail:c(t),status:t===d&&a(`merge.current`),onSelect:()=>m.value=t===f,children:o(t)},t.contact_id))]}),x.map(({key:t,values:r,kept:i})=>e(`fieldset`,{class:`options`,children:[e(`legend`,{children:a(`merge.value`,{name:s(t)})}),r.map(r=>e(n,{name:`value.${t}`,value:r,checked:r===i,onSelect:()=>h.value=new Map(h.value).set(t,r),children:r},r))]},t))]})}
export{u as MergeDialog};