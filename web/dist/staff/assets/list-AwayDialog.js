import{Ct as e,Ln as t,Mn as n,_ as r,_t as i,cr as a,ft as o,nr as s,ut as c,wn as l,wt as u}from"./shared.js";import{k as d,m as f}from"./work.js";var p=864e5
,m=e=>f(e).slice(0,10)
;function h({agent:f,onClose:h}){let{busy:g,error:_,run:v}=c(e=>e.code===`config_read_only`?d(`away.askAdmin`):o(e))
,y=n(f)
,b=y&&r(y)?y.away_until:void 0
,x=e=>v(async()=>{await s(`PUT /v1/agents/me/away`,{body:{until:e}}),await t(),h()
})
;return l(i,{title:d(`away.title`),action:d(`away.save`),disabled:g.value,error:_.value,onSubmit:e=>void x(new Date(`${e.get(`until`)}T00:00`).toISOString()),onClose:h,children:[l(`p`,{children:d(`away.hint`)}),l(u,{name:`until`,type:`date`,required:!0,label:d(`away.day`),min:m(a.now()+p),max:`9999-12-30`,defaultValue:b?m(Date.parse(b)):``}),b&&l(e,{disabled:g.value,onClick:()=>void x(null),children:d(`away.end`)})]})}
export{h as AwayDialog};