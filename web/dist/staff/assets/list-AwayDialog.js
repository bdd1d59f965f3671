import{An as e,Dn as t,Yn as n,ft as r,it as i,m,sr as o,vt as s,yn as c,yt as l}from"./shared.js";import{Z as u,v}from"./work.js";var f=864e5
,p=e=>v(e).slice(0,10)
;function a({agent:v,onClose:a}){let{busy:h,error:g,run:_}=i()
,d=t(v)
,y=d&&m(d)?d.away_until:void 0
,b=t=>_(async()=>{await n(`PUT /v1/agents/me/away`,{body:{until:t}}),await e(),a()
})
;return c(r,{title:u(`away.title`),action:u(`away.save`),disabled:h.value,error:g.value,onSubmit:e=>void b(new Date(`${e.get(`until`)}T00:00`).toISOString()),onClose:a,children:[c(`p`,{children:u(`away.hint`)}),c(l,{name:`until`,type:`date`,required:!0,label:u(`away.day`),min:p(o.now()+f),max:`9999-12-30`,defaultValue:y?p(Date.parse(y)):``}),y&&c(s,{disabled:h.value,onClick:()=>void b(null),children:u(`away.end`)})]})}
export{a as AwayDialog};