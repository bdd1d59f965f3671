import{En as e,Et as t,Ln as n,Pn as r,Tt as i,_,ft as o,mr as s,nr as c,yt as l}from"./shared.js";import{K as u,v}from"./work.js";var f=864e5
,p=e=>v(e).slice(0,10)
;function m({agent:v,onClose:m}){let{busy:h,error:g,run:a}=o()
,d=r(v)
,y=d&&_(d)?d.away_until:void 0
,b=e=>a(async()=>{await c(`PUT /v1/agents/me/away`,{body:{until:e}}),await n(),m()
})
;return e(l,{title:u(`away.title`),action:u(`away.save`),disabled:h.value,error:g.value,onSubmit:e=>void b(new Date(`${e.get(`until`)}T00:00`).toISOString()),onClose:m,children:[e(`p`,{children:u(`away.hint`)}),e(t,{name:`until`,type:`date`,required:!0,label:u(`away.day`),min:p(s.now()+f),max:`9999-12-30`,defaultValue:y?p(Date.parse(y)):``}),y&&e(i,{disabled:h.value,onClick:()=>void b(null),children:u(`away.end`)})]})}
export{m as AwayDialog};