import{Cn as e,En as t,Et as n,F as r,Ft as i,Ht as a,Jn as o,Mt as s,Pr as c,Qt as l,Rt as u,Tr as d,Tt as f,Wr as p,Xt as m,Zt as h,_n as g,_t as _,ai as v,ci as y,cn as b,fn as x,gt as S,ii as C,jt as w,ln as ee,ni as T,pt as te,qr as E,ri as D,si as ne,tn as re,vn as ie,wr as ae,xn as O,yt as oe,zr as se}from"./shared.js";import{f as ce,g as k,h as A,i as le,l as ue,r as de}from"./Fields.js";import{G as et,S as tt,V as nt,Z as j,_ as rt,a as it,f as at,g as ot,ot as M,rt as N,tt as st,ut as ct}from"./words.js";import{i as lt,r as ut}from"./catalog.js";import{a as P,c as dt}from"./Link.js";import{t as F}from"./Notice.js";import{C as en,D as tn,E as I,O as nn,S as rn,T as L,_ as an,a as on,b as sn,c as R,d as cn,f as ln,g as un,h as z,k as B,l as V,m as dn,o as er,p as tr,r as H,s as U,t as nr,u as rr,v as W,w as G,y as K}from"./templates.js";import{t as ir}from"./Tile.js";import{a as ar,c as q,i as or,l as sr,n as cr,o as lr,r as ur,s as dr,t as ei}from"./edit.js";import{t as J}from"./name.js";import{t as ti}from"./Fold.js";import{n as ni}from"./Prose.js";var ri={say:s,ask:l,queue:h,pass:ie,close:i,bot:w,set:g,wait:u,call:m,mail:re}
,ii=20
,ai=28
,oi=7
,si=22
,ci=42
,li=12
;function ui(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}
function di(e){let t=ci
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?en(e,i):[]
,o=r&&!(`next`in r)&&W(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(W(r)!==`pass`):1
,u={step:r,top:t,height:14+ii*l+ai*c.length,exits:c,down:s}
,d=s?ci:si
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-ai*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+oi+ii/2]]:[]}))
,a=ui(i)
,o=e=>258+li*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-si+1}}
var Y=({label:e,onClick:n})=>t(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:n,children:t(b,{size:`small`})})
;function ea(e){let{steps:n}=e.flow
,{boxes:r,arrows:i,width:a,height:o}=di(n)
;return t(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${a}px`,height:`${o}px`,"--box":`240px`},children:[t(`svg`,{width:a,height:o,"aria-hidden":`true`,children:[t(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:t(`path`,{d:`M1 1l6 3-6 3`})}),i.map(e=>t(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),t(Y,{label:B(`add.first`),onClick:()=>e.onAdd(rn(n,-1))}),t(`ol`,{"aria-label":B(`diagram`),children:r.map((r,i)=>t(`li`,{class:r.step?L(n,i)?`after`:``:`flow-end`,style:{top:`${r.top}px`,height:`${r.height}px`},children:r.step?t(ta,{...e,...r,step:r.step,index:i}):B(`end`)},i))})]})}
function ta({flow:n,step:r,index:i,exits:a,down:o,selected:s,reached:c,hasError:l,onSelect:u,onAdd:d}){let f=l(i)?e:ri[W(r)]
,[p,m]=[i+1,z(n,r)]
,h=`if`in r&&B(`if`,{condition:er(n).get(String(r.if))??String(r.if)})
,g=e=>e<0?`?`:e===n.steps.length?B(`end`):e+1
;return t(y,{children:[t(`button`,{type:`button`,class:`flow-step`,"aria-current":i===s,onClick:()=>u(i),children:[t(`span`,{class:`row ${l(i)?`flow-error`:``}`,children:[t(f,{size:`small`}),t(`b`,{class:`grow cut`,children:`${p}. ${V(r)}`}),l(i)?t(`span`,{children:B(`hasError`)}):c===I(r)?t(`span`,{class:`flow-reached`,children:B(`reached`)}):L(n.steps,i)&&t(`span`,{class:`soft`,children:B(`afterChat`)})]}),h&&t(`span`,{class:`cut soft`,title:h,children:h}),t(`span`,{class:`cut`,dir:`auto`,title:m,children:m})]}),a.map(e=>t(`div`,{class:`flow-exit`,children:[t(`span`,{class:`grow cut`,children:U(r,e)}),` `,t(`span`,{class:`soft`,children:[`→ `,g(e.to)]}),e.kind!==`closed`&&t(Y,{label:B(`add.branch`,{number:p,branch:U(r,e)}),onClick:()=>d(e)})]},`${e.kind} ${e.result}`)),o&&t(Y,{label:B(`add.after`,{number:p}),onClick:()=>d(o)})]})}
var X=()=>nt(tt(`flow`))
,Z=e=>R(`key.${e}`)??ae(e)
;function na({select:n,instead:r}){let{errors:i,warnings:a}=T(A)
,o=e=>e.startsWith(`has no action`)?B(`noTarget`):_(e).replace(/`(\w+)`/g,(e,t)=>`“${R(`key.${t}`)??t}”`)
;return n([...i,...a]).map(n=>t(`p`,{class:i.includes(n)?`error`:`warning`,children:[t(e,{size:`small`}),r??t(ni,{text:o(n.message),lang:S(n.message)})]},n.message))}
function Q({index:e,step:n,name:r,isGroup:i,children:a}){let o=v()
,s=t=>k(t,[String(e+1),r],!0)
,c=s(T(A).errors).length>0
,[l,u]=[{"aria-describedby":`${o}-notes`},R(`help.${r}`)]
;return t(`div`,{class:`admin-field wide`,...i&&{role:`group`,"aria-labelledby":`${o}-label`,...l},children:[i?t(`span`,{id:`${o}-label`,children:Z(r)}):t(`label`,{for:o,children:Z(r)}),t(`div`,{children:[a({id:o,...l,"aria-invalid":c||void 0}),t(`div`,{id:`${o}-notes`,class:`admin-notes`,children:[t(na,{select:s,instead:n[r]===``?B(`required`):void 0}),u&&t(`p`,{children:u})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>st(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:n,index:r,step:i,name:a,onChange:o}=e
,[s,c]=[et(X(),[a]),[String(r+1),a]]
,[l=``,u,d]=[ra[a],i[a],rr(n.steps)]
,f=e=>e.startsWith(l)&&p(e.slice(l.length))===e?e.slice(l.length):e
,p=e=>ia.test(e)&&(a!==`save`||e.includes(`.`))?e:l+e
,m=u===void 0?void 0:cn(l?aa(u,f):u,n.steps)
,h=e=>{let t=M(i,a,e===void 0?void 0:ln(l?aa(e,p):e,[...d]))
,n=W(i)
;o(W(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,g=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;h(st(m)?Object.fromEntries(Object.entries(m).map(([e,n])=>[e,t(n)])):t(m))
}
,_=Z(a)
;return t(Q,{...e,isGroup:!le(s,c),children:e=>t(`div`,{class:`admin-rows flow-control`,children:[t(de,{schema:s,path:c,value:m,base:void 0,label:_,required:a===W(i),input:e,onChange:h}),(s[`x-kind`]===`localized`||a===`mail`)&&t(`select`,{class:`field fit quiet`,"aria-label":B(`placeholder.label`,{label:_}),value:``,onChange:({currentTarget:e})=>g(e.value),children:[t(`option`,{value:``,children:B(`placeholder`)}),[...d.keys()].map(e=>t(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:n,step:r,onChange:i}=e
,[a,o]=[er(n),String(r.if??``)]
,s=E(!1)
,c=s.value||o!==``&&!a.has(o)
,l=(e,t)=>{s.value=t,i(M(r,`if`,e||void 0))
}
;return t(Q,{...e,name:`if`,children:e=>t(`div`,{class:`admin-rows`,children:[t(`select`,{...e,class:`field`,value:c?$:o,onChange:({currentTarget:{value:e}})=>l(e===$?o:e,e===$),children:[t(`option`,{value:``,children:B(`if.always`)}),[...a].map(([e,n])=>t(`option`,{value:e,children:B(`if`,{condition:n})},e)),t(`option`,{value:$,children:B(`if.custom`)})]}),c&&t(`input`,{class:`field`,"aria-label":B(`if.custom`),spellcheck:!1,value:o,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:n,step:r,result:i,onChange:a}){let{steps:o}=e
,s=i===void 0?r.next:j(r.on,i)
,c=nn(o,n)
,l=i===void 0?U(r,rn(o,n)):tr(r,i)
,u=sn(r)?`jump.askAgain`:n+1<o.length?`jump.below`:`end`
;return t(`label`,{class:`flow-jump`,children:[t(`span`,{dir:`auto`,children:l}),t(`select`,{class:`field`,value:String(s??``),onChange:({currentTarget:e})=>a(sr(r,i,e.value||void 0)),children:[t(`option`,{value:``,children:B(i===void 0?u:`jump.none`)}),s!==void 0&&!c.includes(G(o,s))&&t(`option`,{children:String(s)}),c.map(n=>{let r=o[n]??{}
;return t(`option`,{value:I(r),children:[`${n+1}. ${V(r)}`,ua(z(e,r))].filter(Boolean).join(`: `)},n)})]})]})}
function eo(e){let{step:n}=e
,r=E(``)
,i=E([])
,a=new Set([...K(n),...tn(n),...i.value])
,o=()=>{i.value=[...i.value,r.value.trim()].filter(Boolean),r.value=``
}
;return t(Q,{...e,name:`next`,isGroup:!0,children:()=>t(`div`,{class:`admin-rows`,children:[[...a].map(n=>t(da,{...e,result:n},n)),t(da,{...e}),W(n)===`bot`&&t(`div`,{class:`flow-custom`,children:[t(`label`,{class:`labelled grow`,children:[t(`span`,{class:`soft`,children:B(`jump.custom`)}),t(`input`,{class:`field`,value:r.value,onInput:({currentTarget:e})=>r.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),t(f,{icon:b,iconLabel:B(`jump.add`),onClick:o})]})]})})}
function to(e){let{step:n,onChange:r}=e
,i=K(n).map(e=>({text:e,target:j(n.on,e)}))
,a=E(i)
,o=N(q(n,a.value),n)?a.value:i
,s=e=>{a.value=e,r(q(n,e))
}
,c=o.at(-1)?.text===``||o.length>=ca?o:[...o,{text:``}]
;return t(Q,{...e,name:`choices`,isGroup:!0,children:()=>t(`div`,{class:`admin-rows`,children:c.map((e,n)=>t(`div`,{class:`row`,children:[t(`input`,{class:`field`,dir:`auto`,"aria-label":B(`answer`,{number:n+1}),placeholder:B(`answer.new`),value:e.text,onInput:({currentTarget:t})=>s(o.toSpliced(n,1,{...e,text:t.value}))}),e.text&&t(ce,{label:e.text,onRemove:()=>s(o.toSpliced(n,1))})]},n))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=X().anyOf?.find(({title:t})=>t===W(e))
,n=t=>t===`within`&&tn(e).length===0||t===`expect`&&K(e).length>0
;return[t,X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:n,onChange:r}){let{steps:i}=e
,a=i[n]??{}
,o=E(a).value
,[s,c]=[W(a),io(a)]
,l={flow:e,index:n,step:a,onChange:e=>r(i.with(n,e))}
,u=c.filter(e=>e===s||no.includes(e)||e in o)
,d=e=>e===`choices`?t(to,{...l},e):t(oa,{...l,name:e},e)
,p=({key:e=``})=>{let[t,r=``]=e.split(`.`)
;return t===String(n+1)&&![...c,`if`,`next`].includes(r)}
,m=e=>({disabled:!i[e]||[a,i[e]].some(e=>I(e)===`closed`),onClick:()=>r(i.toSpliced(n,1).toSpliced(e,0,a),e)})
;return t(y,{children:[t(`div`,{class:`row flow-head`,children:[t(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${n+1}. ${V(a)}`}),t(f,{bare:!0,small:!0,icon:O,iconLabel:B(`moveUp`),...m(n-1)}),t(f,{bare:!0,small:!0,icon:O,class:`flow-down`,iconLabel:B(`moveDown`),...m(n+1)}),t(f,{bare:!0,small:!0,disabled:i.length===1,onClick:()=>r(ar(i,n),Math.max(0,n-1)),children:B(`remove`)})]}),t(`div`,{class:`admin-notes`,children:t(na,{select:e=>e.filter(p)})}),t(`div`,{class:`admin-fields`,children:[u.map(d),t(sa,{...l,onChange:`if`in a?l.onChange:e=>r(dr(i.with(n,e),n))}),s!==`close`&&t(eo,{...l}),t(ti,{title:B(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),I(a)!==`closed`&&t(oo,{flow:e,index:n,onChange:r})]})]})]})}
function oo({flow:{steps:e},index:r,onChange:i}){let a=E(I(e[r]))
,o=t=>t!==``&&t!==`closed`&&[-1,r].includes(G(e,t))
,s=t=>{a.value=t,o(J(`flow`,t))&&i(lr(e,r,J(`flow`,t)))
}
,c=o(J(`flow`,a.value))?void 0:B(`nameTaken`)
;return t(n,{label:B(`key.step`),value:a.value,error:c,onInput:({currentTarget:e})=>s(e.value)})}
function so({flow:e,selected:n,reached:r,onChange:i}){let{steps:a}=e
,{errors:o}=T(A)
,s=E(null)
,c=E(0)
,[l,u]=[Math.min(n.value,a.length-1),s.value]
;C(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let d=e=>{n.value=e,c.value+=1
}
,p=(e,t)=>{i(e,t!==void 0),t!==void 0&&d(t)
}
,m=u===`closed`||u!==null&&L(a,u.from)
,h=(e,t)=>{let n=e===`closed`?{...t,step:an}:or(a,t)
,r=e===`closed`?[...a,n]:ur(a,e,n,H(m))
,i=G(r,I(n))
;s.value=null;
let o=W(n)===`pass`?cr(r,i,H(m)):dr(r,i)
;p(ei(o,i,H(m)),i)
}
;return t(y,{children:[t(`div`,{class:`flow-picture`,children:[t(ea,{flow:e,selected:l,reached:r,hasError:e=>k(o,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>s.value=e}),G(a,`closed`)<0&&t(f,{small:!0,bare:!0,icon:b,onClick:()=>s.value=`closed`,children:B(`add.afterChat`)})]}),t(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:t(ao,{flow:e,index:l,onChange:p},`${c.value} ${l}`)}),u&&t(oe,{title:B(`add`),onClose:()=>s.value=null,children:t(`div`,{class:`admin-choice-tiles`,children:un.filter(e=>!m||![`bot`,`close`].includes(e)).map(n=>{let r=on(n,e)
,i=!r&&R(`needs.${n}`)||B(`action.${n}.detail`)
;return t(ir,{icon:ri[n],title:B(`action.${n}`),detail:i,onSelect:r&&(()=>h(u,r))},n)})})})]})}
function co({text:e,onChange:n}){let{errors:r,warnings:i}=T(A)
,a=D(null)
,o=e.split(`
`)
,s=e=>{let t=o.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;a.current?.focus({preventScroll:!0}),a.current?.setSelectionRange(t,t+(o[e-1]?.length??0)),a.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,c=[...r,...i]
,l=e=>e?r.includes(e)?`error`:`warning`:``
;return t(`div`,{class:`flow-wide`,children:[t(`div`,{class:`editor`,dir:`ltr`,children:[t(`div`,{class:`numbers`,"aria-hidden":`true`,children:o.map((e,n)=>t(`div`,{class:l(c.find(({line:e})=>e===n+1)),children:n+1},n))}),t(`textarea`,{ref:a,"aria-label":B(`text`),"aria-describedby":`flow-findings`,"aria-invalid":r.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:o.length+1,value:e,onInput:({currentTarget:e})=>n(e.value)})]}),t(`div`,{id:`flow-findings`,class:`admin-notes`,children:c.map((e,n)=>t(`p`,{class:l(e),children:[e.line!==void 0&&t(`button`,{type:`button`,onClick:()=>s(e.line??1),children:B(`line`,{line:e.line})}),t(`span`,{lang:S(e.message),children:d(_(e.message))})]},n))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:r}){let i=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,a=[...new Set([p.value.slice(0,2),...se])]
;return i.length===0?t(`p`,{class:`soft`,children:B(`needs.service`)}):t(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:t,signedIn:n,...i})=>r({service:e,unstaffed:!!t,begin:n?{...i,identity:`trial`}:i})),children:[t(`p`,{class:`soft`,children:B(`trial.help`)}),t(f,{type:`submit`,children:B(`trial.start`)}),t(`details`,{children:[t(`summary`,{children:B(`trial.circumstances`)}),t(`div`,{class:`admin-rows`,children:[i.length>1&&t(n,{name:`service`,label:B(`trial.service`),choices:i,emptyLabel:B(`trial.anyService`)}),t(n,{name:`at`,type:`datetime-local`,label:B(`trial.at`),defaultValue:uo()}),t(n,{name:`customer`,label:B(`var.nick`),defaultValue:`Maria`}),t(n,{name:`contact.email`,label:B(`var.contact.email`)}),t(n,{name:`customer.language`,label:B(`trial.language`),choices:a.map(e=>({value:e,label:c(e)}))}),[`signedIn`,`unstaffed`].map(e=>t(`label`,{class:`admin-check`,children:[t(`input`,{type:`checkbox`,name:e}),B(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:r,expected_values:i},onAct:a}){let o=r.includes(`say`)
,s=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,c=e=>lo((t,n)=>{let r=e(t)
;r&&a(r),n.reset()
})
,l=[`solved`,`agent`,`failed`].map(e=>({value:e,label:tr({},e)}))
;return t(y,{children:[t(`div`,{class:`row wrap flow-answers`,children:o&&s?.choices.map(e=>t(f,{small:!0,onClick:()=>a({kind:`say`,text:e}),children:e},e))}),r.includes(`bot`)&&t(`form`,{class:`admin-rows`,onSubmit:c(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[t(n,{name:`text`,label:B(`trial.botText`),autocomplete:`off`}),t(n,{name:`result`,label:B(`trial.botResult`),choices:l,emptyLabel:B(`trial.botContinues`)}),t(f,{type:`submit`,small:!0,children:B(`trial.bot`)})]}),r.includes(`respond`)&&t(`form`,{class:`admin-rows`,onSubmit:c(e=>({kind:`respond`,values:e})),children:[i.map(e=>t(n,{name:e,label:dn(e),autocomplete:`off`},e)),t(f,{type:`submit`,small:!0,children:B(`trial.respond`)})]}),t(`form`,{class:`row flow-composer`,onSubmit:c(({text:e})=>e&&o?{kind:`say`,text:e}:void 0),children:[t(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!o,"aria-label":B(`trial.write`),placeholder:B(o?`trial.write`:`trial.closed`)}),t(f,{type:`submit`,icon:x,iconLabel:B(`trial.send`),"aria-disabled":!o})]}),t(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>r.includes(e)).map(e=>t(f,{small:!0,onClick:()=>a({kind:e}),children:B(`trial.${e}`)},e))})]})}
function ns(e){let n=E(null)
,r=E(0)
,i=D(null)
,a=e=>{n.value=e,r.value+=1,i.current?.focus()
}
;return t(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[t(`div`,{class:`row flow-head`,children:[t(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:i,children:B(`trial`)}),n.value&&t(f,{small:!0,bare:!0,onClick:()=>a(n.value),children:B(`trial.restart`)}),n.value&&t(f,{small:!0,bare:!0,onClick:()=>a(null),children:B(`trial.stop`)})]}),t(`div`,{hidden:n.value!==null,children:t(es,{catalog:e.catalog,onStart:a})}),n.value&&t(rs,{...e,script:n.value},r.value)]})}
function rs({name:e,catalog:n,reached:r,script:i}){let a=P()
,s=E([])
,c=D(null)
,l=D(null)
,u=()=>!!a.check.value?.outcome?.errors.length
,{data:d,problem:f}=te(async()=>{let[t,n]=[a.entries.peek().map(dt),s.peek()]
;if(u()||t.length>0&&!a.isChecked.peek())return l.current;let r={edits:t,script:{...i,actions:n}}
;return{...await o(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:r,timeoutMs:ot}),sent:n}},e,JSON.stringify([rt.value,a.isChecked.value&&a.check.value?.input,s.value]))
,p=d.value
;l.current=p,C(()=>c.current?.scrollTo(0,c.current.scrollHeight),[p]),ne(()=>(r.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>r.value=void 0),[p]);
let m=e=>{s.value=[...s.value.slice(0,p?.sent===s.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||c.current?.focus()
}
,h=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return t(y,{children:[t(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:c,children:h.map((e,r)=>t(is,{entry:e,catalog:n,pause:e.after_ms-(h[r-1]?.after_ms??0)},r))}),p?.template_errors.map(n=>t(F,{kind:`warning`,children:B(`trial.templateFailed`,{error:n.replace(`flow.${e}.`,``)})},n)),u()?t(F,{kind:`warning`,children:B(`trial.invalid`)}):f.value?t(F,{kind:`error`,children:it(f.value.details)}):p&&t(ts,{trial:p,onAct:m})]})}
function is({entry:{kind:e,name:n,text:r},catalog:i,pause:a}){return e===`step`?null:t(y,{children:[a>0&&t(`p`,{class:`flow-event`,children:B(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return at({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(a)})}),e===`customer`||e===`message`||e===`note`?t(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?t(`b`,{children:[B(`trial.note`),` `]}):t(`span`,{class:`unseen`,children:[n,`: `]}),r]}):t(`p`,{class:`flow-event`,children:B(`trial.${e}`,{name:e===`queued`?ut(i,`queue`,n):n,text:r})})]})}
var as=1e3
;function os({stored:e,values:n,errors:r,warnings:i}){let a=P()
,s=lt(...nr)
,c=E(`diagram`)
,l=E(0)
,u=E(void 0)
,d=E([])
,[p,m,h]=[String(n.toml),n.steps,c.value===`text`]
,{data:g,problem:_}=function(e,t){return te(async()=>t&&o(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,h?m&&n:p?{toml:p}:void 0)
,[v,y]=[m??g.value?.steps,m?g.value?.toml:p]
,b=N(d.value.at(-1)?.after,n)?d.value:[]
,x=b.at(-1)
,S=(t,r)=>{let i=M({toml:p},`steps`,N(t,g.value?.steps)?void 0:t)
,o=r?0:Date.now()
,s=x&&!r&&o-x.at<as
;d.value=s?b.with(-1,{...x,after:i,at:o}):[...b,{before:n,after:i,at:o}].slice(-50),a.put(e,i)
}
,C=()=>{d.value=b.slice(0,-1),x&&a.put(e,x.before)
}
,w=t(`p`,{class:`soft flow-wide`,children:ct(`loading`)})
;return s?t(`div`,{class:`admin-flow`,children:[t(`div`,{class:`row wrap flow-tools`,children:[t(`div`,{class:`flow-views`,role:`group`,"aria-label":B(`view`),children:[`diagram`,`text`].map(e=>t(f,{small:!0,bare:!0,"aria-pressed":c.value===e,onClick:()=>c.value=e,children:B(`view.${e}`)},e))}),!h&&t(f,{small:!0,bare:!0,icon:ee,"aria-disabled":!x,onClick:C,children:B(`undo`)}),t(`span`,{class:`grow`}),t(ss,{name:e.name,catalog:s})]}),t(A.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:r,warnings:i},children:_.value?t(`div`,{class:`flow-wide`,children:t(F,{kind:`error`,children:_.value.status===422?B(`unreadable`):it(_.value.details)})}):h?y===void 0?w:t(co,{text:y,onChange:t=>a.put(e,{toml:t})}):v?t(so,{flow:{steps:v,catalog:s},selected:l,reached:u.value,onChange:S}):w}),t(ns,{name:e.name,catalog:s,reached:u})]}):w}
function ss({name:n,catalog:i}){let o=P()
,s=i(`service`)
,c=s.filter(({values:e})=>e.flow===n)
,l=c.length>0?B(`usedBy`,{services:c.map(({title:e})=>e).join(`, `)}):B(`unused`)
;return t(`div`,{class:c.length>0?void 0:`flow-unused`,children:t(r,{label:l,icon:c.length>0?a:e,worded:!0,form:!0,children:t(`div`,{class:`admin-rows flow-services`,children:[t(`p`,{class:`soft`,children:B(`usedBy.help`)}),s.map(e=>{let r=e.base?.flow===n?void 0:e.base?.flow
;return t(ue,{checked:c.includes(e),onToggle:()=>o.put(e,M(e.values,`flow`,c.includes(e)?r:n)),children:e.title},e.name)})]})})})}
export{os as default};