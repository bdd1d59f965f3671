import{Br as e,Vn as f,Xn as m,at as h,dr as i,ft as p,ht as o,it as s,rt as c,ti as l,yn as u,yt as d}from"./shared.js";import{t}from"./i18n3.js";import{a,n,r,t as g}from"./push.js";var _=[1,2,3,4,5,6,7]
,v=e=>new Date(2024,0,e).toLocaleDateString(o(),{weekday:`short`})
,y=({label:e,...f})=>u(`label`,{class:`row`,children:[u(`input`,{type:`checkbox`,...f}),` `,e]})
;function b({onClose:e}){let{data:m,problem:i}=h(()=>f(`GET /v1/agents/me/notifications`,{}),``)
;return i.value?u(p,{title:t(`title`),error:c(i.value),onClose:e,children:null}):m.value&&u(x,{current:m.value,onClose:e})}
function x({current:{push_key:o,quiet_hours:c},onClose:l}){let{busy:d,error:_,run:v}=s()
,b=h(()=>f(`GET /v1/agents/me/account`,{}),``).data.value
,x=e(!!c)
,C=async e=>{let f=o&&e.has(`push`)?a(o):o&&r()&&n()
,h=Promise.resolve(f).then(()=>null,e=>e instanceof i?e:t(`push.failed`))
,p=f=>String(e.get(f))
,s={zone:p(`zone`),from:p(`from`),until:p(`until`),days:e.getAll(`days`).map(Number)}
;if(await m(`PUT /v1/agents/me/notifications`,{body:{quiet_hours:x.value?s:null}}),await h)throw await h;l()
}
;return u(p,{title:t(`title`),action:t(`save`),disabled:d.value,error:_.value,onSubmit:e=>void v(()=>C(e)),onClose:l,children:[u(`div`,{children:[u(y,{name:`push`,label:t(`push`),defaultChecked:!!o&&r(),disabled:!o||!g()}),u(`p`,{class:`soft`,children:t(o?g()?`push.hint`:`push.unsupported`:`push.off`)})]}),b&&!b.email&&u(`p`,{children:t(`email.none`)}),u(`div`,{children:[u(y,{label:t(`quiet`),checked:x.value,onChange:()=>x.value=!x.value}),u(`p`,{class:`soft`,children:t(`quiet.hint`)})]}),x.value&&u(S,{current:c})]})}
function S({current:e}){let f=Intl.DateTimeFormat().resolvedOptions().timeZone
,{zone:m,from:h,until:i,days:p}=e??{zone:f,from:`18:00`,until:`08:00`,days:[6,7]}
,o=[...new Set([m,f,...Intl.supportedValuesOf(`timeZone`)])]
;return u(l,{children:[u(`div`,{class:`quiet-times`,children:[u(d,{name:`from`,type:`time`,required:!0,label:t(`quiet.from`),defaultValue:h}),u(d,{name:`until`,type:`time`,required:!0,label:t(`quiet.until`),defaultValue:i})]}),u(`fieldset`,{class:`quiet-days`,children:[u(`legend`,{class:`label`,children:t(`quiet.days`)}),_.map(e=>u(y,{name:`days`,value:e,label:v(e),defaultChecked:p.includes(e)},e))]}),u(d,{name:`zone`,label:t(`quiet.zone`),choices:o.map(e=>({value:e,label:e}))})]})}
export{b as NotificationsDialog};