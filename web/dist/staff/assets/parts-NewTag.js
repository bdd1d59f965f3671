import{An as e,Br as t,Yn as n,br as r,ft as i,it as a,lt as o,ot as s,yn as c,yt as l}from"./shared.js";var u=e=>e.field&&e.detail?o(e.detail):s(e)
;function d({title:o,onCreated:s,onClose:d}){let f=t(``)
,{busy:p,error:m,run:h}=a(u)
,g=async()=>{let{tag:t}=await n(`POST /v1/tags`,{body:{title:o,priority:Number(f.value)}})
;await e(),s(t),d()
}
;return c(i,{title:r(`tags.create`,{tag:o}),action:r(`tags.save`),disabled:p.value,error:m.value,onSubmit:()=>void h(g),onClose:d,children:[c(l,{label:r(`tags.priority`),type:`number`,min:0,max:1e3,placeholder:`0`,value:f.value,onInput:({currentTarget:e})=>f.value=e.value}),c(`p`,{class:`soft`,children:r(`tags.priority.about`)})]})}
export{d as NewTag};