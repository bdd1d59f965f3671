import{Bn as e,En as t,Et as n,Fn as r,Tt as i,_ as a,_r as o,ar as s,ft as c,yt as l}from"./shared.js";import{k as u,q as d}from"./work.js";var f=864e5
,p=e=>u(e).slice(0,10)
;function m({agent:u,onClose:m}){let{busy:h,error:g,run:_}=c()
,v=r(u)
,y=v&&a(v)?v.away_until:void 0
,b=t=>_(async()=>{await s(`PUT /v1/agents/me/away`,{body:{until:t}}),await e(),m()
})
;return t(l,{title:d(`away.title`),action:d(`away.save`),disabled:h.value,error:g.value,onSubmit:e=>void b(new Date(`${e.get(`until`)}T00:00`).toISOString()),onClose:m,children:[t(`p`,{children:d(`away.hint`)}),t(n,{name:`until`,type:`date`,required:!0,label:d(`away.day`),min:p(o.now()+f),max:`9999-12-30`,defaultValue:y?p(Date.parse(y)):``}),y&&t(i,{disabled:h.value,onClick:()=>void b(null),children:d(`away.end`)})]})}
export{m as AwayDialog};