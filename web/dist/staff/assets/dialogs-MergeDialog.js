import{En as e,bt as c,ft as o,qr as l,yt as a}from"./shared.js";import{i,n,r,t}from"./labels.js";import{s}from"./contacts.js";function u({contact:u,profile:d,other:f,onClose:p}){let m=l(!1)
,h=l(new Map)
,{busy:g,error:_,run:v}=o()
,[y,b]=m.value?[f,d]:[d,f]
,x=s(d.attributes,f.attributes??{}).map(({key:e,values:c})=>({key:e,values:c,kept:h.value.get(e)??c[+!!m.value]}))
,S=async()=>{let e=Object.fromEntries(x.map(({key:e,kept:c})=>[e,c]))
;await v(()=>u.merge(y.contact_id,b.contact_id,e))&&p()
}
;return e(a,{title:i(`merge.title`),action:i(`merge.go`),disabled:g.value,error:_.value,onSubmit:()=>void S(),onClose:p,children:[e(`p`,{class:`soft`,children:i(`merge.hint`)}),e(`fieldset`,{class:`options`,children:[e(`legend`,{children:i(`merge.survivor`)}),[d,f].map(o=>e(c,{name:`survivor`,value:o.contact_id,checked:o===y,detail:t(o),status:o===d&&i(`merge.current`),onSelect:()=>m.value=o===f,children:n(o)},o.contact_id))]}),x.map(({key:o,values:l,kept:a})=>e(`fieldset`,{class:`options`,children:[e(`legend`,{children:i(`merge.value`,{name:r(o)})}),l.map(l=>e(c,{name:`value.${o}`,value:l,checked:l===a,onSelect:()=>h.value=new Map(h.value).set(o,l),children:l},l))]},o))]})}
export{u as MergeDialog};