import{En as e,Tt as t,Xr as n,Zn as r,ar as i,di as a,dt as o,ft as s,pt as c,yt as l}from"./shared.js";import{D as u,a as d}from"./words.js";import{i as f,r as p,t as m}from"./LinkResult.js";function h({agent:r}){let i=n(!1)
;return u.value<4?null:e(a,{children:[e(t,{small:!0,onClick:()=>i.value=!0,children:f(`account.title`)}),i.value&&e(g,{agent:r,onClose:()=>i.value=!1})]})}
function g({agent:a,onClose:u}){let h=c(()=>r(`GET /v1/admin/agents/{agent}/account`,{path:{agent:a}}),a)
,{busy:g,error:_,run:v}=s(d)
,y=n(null)
,b=n(!1)
,x=async()=>{await i(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:a}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?o(h.problem.value):_.value,onClose:u}
;if(b.value)return e(l,{...S,title:f(`factor.resetTitle`),action:f(`factor.reset`),onSubmit:()=>void v(x),children:e(`p`,{children:f(`factor.resetExplain`,{name:a})})},`reset`);let{value:C}=h.data
;return e(l,{...S,title:f(`account.title`),children:[C&&e(`div`,{class:`admin-account`,children:[e(`p`,{class:`grow`,children:[e(`b`,{children:f(`account.password`)}),` `,f(C.disabled?`password.disabled`:`password.${C.password}`)]}),C.password!==`none`&&e(t,{small:!0,onClick:()=>void v(async()=>y.value=await p(a)),children:f(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&e(`p`,{class:`soft`,children:f(C.email?`password.noResets`:`password.noEmail`)}),g.value?e(`p`,{role:`status`,children:f(`link.sending`)}):y.value&&e(m,{link:y.value}),C&&C.password!==`none`&&e(`div`,{class:`admin-account`,children:[e(`p`,{class:`grow`,children:[e(`b`,{children:f(`account.factor`)}),` `,f(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&e(t,{small:!0,onClick:()=>b.value=!0,children:f(`factor.reset`)})]})]},!C)}
export{h as default};