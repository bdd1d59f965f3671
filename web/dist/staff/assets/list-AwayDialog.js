import{En as e,Et as t,Pn as n,Tt as r,_ as i,ft as a,gr as o,ir as s,yt as c,zn as l}from"./shared.js";import{k as u,q as d}from"./work.js";var f=864e5
,p=e=>u(e).slice(0,10)
;function m({agent:u,onClose:m}){let{busy:h,error:g,run:_}=a()
,v=n(u)
,y=v&&i(v)?v.away_until:void 0
,b=e=>_(async()=>{await s(`PUT /v1/agents/me/away`,{body:{until:e}}),await l(),m()
})
;return e(c,{title:d(`away.title`),action:d(`away.save`),disabled:h.value,error:g.value,onSubmit:e=>void b(new Date(`${e.get(`until`)}T00:00`).toISOString()),onClose:m,children:[e(`p`,{children:d(`away.hint`)}),e(t,{name:`until`,type:`date`,required:!0,label:d(`away.day`),min:p(o.now()+f),max:`9999-12-30`,defaultValue:y?p(Date.parse(y)):``}),y&&e(r,{disabled:h.value,onClick:()=>void b(null),children:d(`away.end`)})]})}
export{m as AwayDialog};