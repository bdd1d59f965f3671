import{En as e,Et as f,Jn as m,St as h,ci as i,dt as p,ft as o,nr as s,pt as c,qr as l,vr as u,yt as d}from"./shared.js";import{t}from"./i18n2.js";import{a,n,r,t as g}from"./push.js";var _=[1,2,3,4,5,6,7]
,v=e=>new Date(2024,0,e).toLocaleDateString(h(),{weekday:`short`})
,y=({label:f,...m})=>e(`label`,{class:`row`,children:[e(`input`,{type:`checkbox`,...m}),` `,f]})
;function b({onClose:f}){let{data:h,problem:i}=c(()=>m(`GET /v1/agents/me/notifications`,{}),``)
;return i.value?e(d,{title:t(`title`),error:p(i.value),onClose:f,children:null}):h.value&&e(x,{current:h.value,onClose:f})}
function x({current:{push_key:f,quiet_hours:h},onClose:i}){let{busy:p,error:_,run:v}=o()
,b=c(()=>m(`GET /v1/agents/me/account`,{}),``).data.value
,x=l(!!h)
,C=async e=>{let m=f&&e.has(`push`)?a(f):f&&r()&&n()
,h=Promise.resolve(m).then(()=>null,e=>e instanceof u?e:t(`push.failed`))
,p=f=>String(e.get(f))
,o={zone:p(`zone`),from:p(`from`),until:p(`until`),days:e.getAll(`days`).map(Number)}
;if(await s(`PUT /v1/agents/me/notifications`,{body:{quiet_hours:x.value?o:null}}),await h)throw await h;i()
}
;return e(d,{title:t(`title`),action:t(`save`),disabled:p.value,error:_.value,onSubmit:e=>void v(()=>C(e)),onClose:i,children:[e(`div`,{children:[e(y,{name:`push`,label:t(`push`),defaultChecked:!!f&&r(),disabled:!f||!g()}),e(`p`,{class:`soft`,children:t(f?g()?`push.hint`:`push.unsupported`:`push.off`)})]}),b&&!b.email&&e(`p`,{children:t(`email.none`)}),e(`div`,{children:[e(y,{label:t(`quiet`),checked:x.value,onChange:()=>x.value=!x.value}),e(`p`,{class:`soft`,children:t(`quiet.hint`)})]}),x.value&&e(S,{current:h})]})}
function S({current:m}){let h=Intl.DateTimeFormat().resolvedOptions().timeZone
,{zone:p,from:o,until:s,days:c}=m??{zone:h,from:`18:00`,until:`08:00`,days:[6,7]}
,l=[...new Set([p,h,...Intl.supportedValuesOf(`timeZone`)])]
;return e(i,{children:[e(`div`,{class:`quiet-times`,children:[e(f,{name:`from`,type:`time`,required:!0,label:t(`quiet.from`),defaultValue:o}),e(f,{name:`until`,type:`time`,required:!0,label:t(`quiet.until`),defaultValue:s})]}),e(`fieldset`,{class:`quiet-days`,children:[e(`legend`,{class:`label`,children:t(`quiet.days`)}),_.map(f=>e(y,{name:`days`,value:f,label:v(f),defaultChecked:c.includes(f)},f))]}),e(f,{name:`zone`,label:t(`quiet.zone`),choices:l.map(e=>({value:e,label:e}))})]})}
export{b as NotificationsDialog};