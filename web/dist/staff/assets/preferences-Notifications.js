import{En as e,Et as t,Jn as n,St as r,ci as i,dt as a,ft as o,nr as s,pt as c,qr as l,vr as u,yt as d}from"./shared.js";import{t as f}from"./i18n2.js";import{a as p,n as m,r as h,t as g}from"./push.js";var _=[1,2,3,4,5,6,7]
,v=e=>new Date(2024,0,e).toLocaleDateString(r(),{weekday:`short`})
,y=({label:t,...n})=>e(`label`,{class:`row`,children:[e(`input`,{type:`checkbox`,...n}),` `,t]})
;function b({onClose:t}){let{data:r,problem:i}=c(()=>n(`GET /v1/agents/me/notifications`,{}),``)
;return i.value?e(d,{title:f(`title`),error:a(i.value),onClose:t,children:null}):r.value&&e(x,{current:r.value,onClose:t})}
function x({current:{push_key:t,quiet_hours:r},onClose:i}){let{busy:a,error:_,run:v}=o()
,b=c(()=>n(`GET /v1/agents/me/account`,{}),``).data.value
,x=l(!!r)
,C=async e=>{let n=t&&e.has(`push`)?p(t):t&&h()&&m()
,r=Promise.resolve(n).then(()=>null,e=>e instanceof u?e:f(`push.failed`))
,a=t=>String(e.get(t))
,o={zone:a(`zone`),from:a(`from`),until:a(`until`),days:e.getAll(`days`).map(Number)}
;if(await s(`PUT /v1/agents/me/notifications`,{body:{quiet_hours:x.value?o:null}}),await r)throw await r;i()
}
;return e(d,{title:f(`title`),action:f(`save`),disabled:a.value,error:_.value,onSubmit:e=>void v(()=>C(e)),onClose:i,children:[e(`div`,{children:[e(y,{name:`push`,label:f(`push`),defaultChecked:!!t&&h(),disabled:!t||!g()}),e(`p`,{class:`soft`,children:f(t?g()?`push.hint`:`push.unsupported`:`push.off`)})]}),b&&!b.email&&e(`p`,{children:f(`email.none`)}),e(`div`,{children:[e(y,{label:f(`quiet`),checked:x.value,onChange:()=>x.value=!x.value}),e(`p`,{class:`soft`,children:f(`quiet.hint`)})]}),x.value&&e(S,{current:r})]})}
function S({current:n}){let r=Intl.DateTimeFormat().resolvedOptions().timeZone
,{zone:a,from:o,until:s,days:c}=n??{zone:r,from:`18:00`,until:`08:00`,days:[6,7]}
,l=[...new Set([a,r,...Intl.supportedValuesOf(`timeZone`)])]
;return e(i,{children:[e(`div`,{class:`quiet-times`,children:[e(t,{name:`from`,type:`time`,required:!0,label:f(`quiet.from`),defaultValue:o}),e(t,{name:`until`,type:`time`,required:!0,label:f(`quiet.until`),defaultValue:s})]}),e(`fieldset`,{class:`quiet-days`,children:[e(`legend`,{class:`label`,children:f(`quiet.days`)}),_.map(t=>e(y,{name:`days`,value:t,label:v(t),defaultChecked:c.includes(t)},t))]}),e(t,{name:`zone`,label:f(`quiet.zone`),choices:l.map(e=>({value:e,label:e}))})]})}
export{b as NotificationsDialog};