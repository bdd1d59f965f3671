import{Dn as e,Xn as t,ft as n,it as r,jn as i,m,sr as o,vt as s,yn as c,yt as l}from"./shared.js";import{Z as u,y}from"./work.js";var f=864e5
,p=e=>y(e).slice(0,10)
;function a({agent:y,onClose:a}){let{busy:h,error:g,run:_}=r()
,v=e(y)
,d=v&&m(v)?v.away_until:void 0
,b=e=>_(async()=>{await t(`PUT /v1/agents/me/away`,{body:{until:e}}),await i(),a()
})
;return c(n,{title:u(`away.title`),action:u(`away.save`),disabled:h.value,error:g.value,onSubmit:e=>void b(new Date(`${e.get(`until`)}T00:00`).toISOString()),onClose:a,children:[c(`p`,{children:u(`away.hint`)}),c(l,{name:`until`,type:`date`,required:!0,label:u(`away.day`),min:p(o.now()+f),max:`9999-12-30`,defaultValue:d?p(Date.parse(d)):``}),d&&c(s,{disabled:h.value,onClick:()=>void b(null),children:u(`away.end`)})]})}
export{a as AwayDialog};