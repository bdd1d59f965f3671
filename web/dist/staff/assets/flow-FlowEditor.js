import{$r as e,$t as t,At as n,Bt as r,Ct as i,It as a,Jn as o,Jt as s,Nr as c,Nt as l,Or as u,P as d,Qr as f,Rr as p,Vr as m,Xr as h,Xt as g,Yt as _,Zr as v,_t as y,dt as ee,gn as b,hn as x,ht as S,kt as te,mt as C,ni as w,on as T,sn as ne,ti as re,un as ie,vr as ae,wn as E,wt as D,xn as O,yn as k,yr as oe}from"./shared.js";import{c as se,i as ce,m as A,p as j,r as le,u as ue}from"./Fields.js";import{B as de,W as et,X as tt,_ as nt,a as rt,at as M,et as N,f as it,g as at,lt as ot,nt as P,x as st}from"./words.js";import{i as ct,r as lt}from"./catalog.js";import{a as F,c as ut}from"./Link.js";import{t as I}from"./Notice.js";import{C as dt,D as en,E as L,O as tn,S as nn,T as R,_ as rn,a as an,b as on,c as z,d as sn,f as cn,g as ln,h as B,k as V,l as H,m as un,o as dn,p as er,r as U,s as W,t as tr,u as nr,v as G,w as K,y as q}from"./templates.js";import{t as rr}from"./Tile.js";import{a as ir,c as ar,i as or,l as sr,n as cr,o as lr,r as ur,s as dr,t as ei}from"./edit.js";import{r as ti,t as ni}from"./Fold.js";import{r as J}from"./NewEntry.js";var ri={say:n,ask:g,queue:_,pass:b,close:l,bot:te,set:x,wait:a,call:s,mail:t}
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
,r=[...e,void 0].map((r,i)=>{let a=r?dt(e,i):[]
,o=r&&!(`next`in r)&&G(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(G(r)!==`pass`):1
,u={step:r,top:t,height:14+ii*l+ai*c.length,exits:c,down:s}
,d=s?ci:si
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-ai*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+oi+ii/2]]:[]}))
,a=ui(i)
,o=e=>258+li*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-si+1}}
var Y=({label:e,onClick:t})=>E(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:E(T,{size:`small`})})
;function ea(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=di(t)
;return E(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[E(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[E(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:E(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>E(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),E(Y,{label:V(`add.first`),onClick:()=>e.onAdd(nn(t,-1))}),E(`ol`,{"aria-label":V(`diagram`),children:n.map((n,r)=>E(`li`,{class:n.step?R(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?E(ta,{...e,...n,step:n.step,index:r}):V(`end`)},r))})]})}
function ta({flow:e,step:t,index:n,exits:r,down:i,selected:a,reached:o,hasError:s,onSelect:c,onAdd:l}){let u=s(n)?O:ri[G(t)]
,[d,f]=[n+1,B(e,t)]
,p=`if`in t&&V(`if`,{condition:dn(e).get(String(t.if))??String(t.if)})
,m=t=>t<0?`?`:t===e.steps.length?V(`end`):t+1
;return E(w,{children:[E(`button`,{type:`button`,class:`flow-step`,"aria-current":n===a,onClick:()=>c(n),children:[E(`span`,{class:`row ${s(n)?`flow-error`:``}`,children:[E(u,{size:`small`}),E(`b`,{class:`grow cut`,children:`${d}. ${H(t)}`}),s(n)?E(`span`,{children:V(`hasError`)}):o===L(t)?E(`span`,{class:`flow-reached`,children:V(`reached`)}):R(e.steps,n)&&E(`span`,{class:`soft`,children:V(`afterChat`)})]}),p&&E(`span`,{class:`cut soft`,title:p,children:p}),E(`span`,{class:`cut`,dir:`auto`,title:f,children:f})]}),r.map(e=>E(`div`,{class:`flow-exit`,children:[E(`span`,{class:`grow cut`,children:W(t,e)}),` `,E(`span`,{class:`soft`,children:[`→ `,m(e.to)]}),e.kind!==`closed`&&E(Y,{label:V(`add.branch`,{number:d,branch:W(t,e)}),onClick:()=>l(e)})]},`${e.kind} ${e.result}`)),i&&E(Y,{label:V(`add.after`,{number:d}),onClick:()=>l(i)})]})}
var X=()=>de(st(`flow`))
,Z=e=>z(`key.${e}`)??ae(e)
;function na({select:e,instead:t}){let{errors:n,warnings:r}=h(j)
,i=e=>e.startsWith(`has no action`)?V(`noTarget`):S(e).replace(/`(\w+)`/g,(e,t)=>`“${z(`key.${t}`)??t}”`)
;return e([...n,...r]).map(e=>E(`p`,{class:n.includes(e)?`error`:`warning`,children:[E(O,{size:`small`}),t??E(ti,{text:i(e.message),lang:C(e.message)})]},e.message))}
function Q({index:t,step:n,name:r,isGroup:i,children:a}){let o=e()
,s=e=>A(e,[String(t+1),r],!0)
,c=s(h(j).errors).length>0
,[l,u]=[{"aria-describedby":`${o}-notes`},z(`help.${r}`)]
;return E(`div`,{class:`admin-field wide`,...i&&{role:`group`,"aria-labelledby":`${o}-label`,...l},children:[i?E(`span`,{id:`${o}-label`,children:Z(r)}):E(`label`,{for:o,children:Z(r)}),E(`div`,{children:[a({id:o,...l,"aria-invalid":c||void 0}),E(`div`,{id:`${o}-notes`,class:`admin-notes`,children:[E(na,{select:s,instead:n[r]===``?V(`required`):void 0}),u&&E(`p`,{children:u})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>N(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,s]=[et(X(),[i]),[String(n+1),i]]
,[c=``,l,u]=[ra[i],r[i],nr(t.steps)]
,d=e=>e.startsWith(c)&&f(e.slice(c.length))===e?e.slice(c.length):e
,f=e=>ia.test(e)&&(i!==`save`||e.includes(`.`))?e:c+e
,p=l===void 0?void 0:sn(c?aa(l,d):l,t.steps)
,m=e=>{let t=M(r,i,e===void 0?void 0:cn(c?aa(e,f):e,[...u]))
,n=G(r)
;a(G(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,h=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;m(N(p)?Object.fromEntries(Object.entries(p).map(([e,n])=>[e,t(n)])):t(p))
}
,g=Z(i)
;return E(Q,{...e,isGroup:!ce(o,s),children:e=>E(`div`,{class:`admin-rows flow-control`,children:[E(le,{schema:o,path:s,value:p,base:void 0,label:g,required:i===G(r),input:e,onChange:m}),(o[`x-kind`]===`localized`||i===`mail`)&&E(`select`,{class:`field fit quiet`,"aria-label":V(`placeholder.label`,{label:g}),value:``,onChange:({currentTarget:e})=>h(e.value),children:[E(`option`,{value:``,children:V(`placeholder`)}),[...u.keys()].map(e=>E(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:t,step:n,onChange:r}=e
,[i,a]=[dn(t),String(n.if??``)]
,o=m(!1)
,s=o.value||a!==``&&!i.has(a)
,c=(e,t)=>{o.value=t,r(M(n,`if`,e||void 0))
}
;return E(Q,{...e,name:`if`,children:e=>E(`div`,{class:`admin-rows`,children:[E(`select`,{...e,class:`field`,value:s?$:a,onChange:({currentTarget:{value:e}})=>c(e===$?a:e,e===$),children:[E(`option`,{value:``,children:V(`if.always`)}),[...i].map(([e,t])=>E(`option`,{value:e,children:V(`if`,{condition:t})},e)),E(`option`,{value:$,children:V(`if.custom`)})]}),s&&E(`input`,{class:`field`,"aria-label":V(`if.custom`),spellcheck:!1,value:a,onInput:({currentTarget:e})=>c(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:tt(n.on,r)
,s=tn(a,t)
,c=r===void 0?W(n,nn(a,t)):er(n,r)
,l=on(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return E(`label`,{class:`flow-jump`,children:[E(`span`,{dir:`auto`,children:c}),E(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(sr(n,r,e.value||void 0)),children:[E(`option`,{value:``,children:V(r===void 0?l:`jump.none`)}),o!==void 0&&!s.includes(K(a,o))&&E(`option`,{children:String(o)}),s.map(t=>{let n=a[t]??{}
;return E(`option`,{value:L(n),children:[`${t+1}. ${H(n)}`,ua(B(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function eo(e){let{step:t}=e
,n=m(``)
,r=m([])
,a=new Set([...q(t),...en(t),...r.value])
,o=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return E(Q,{...e,name:`next`,isGroup:!0,children:()=>E(`div`,{class:`admin-rows`,children:[[...a].map(t=>E(da,{...e,result:t},t)),E(da,{...e}),G(t)===`bot`&&E(`div`,{class:`flow-custom`,children:[E(`label`,{class:`labelled grow`,children:[E(`span`,{class:`soft`,children:V(`jump.custom`)}),E(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),E(i,{icon:T,iconLabel:V(`jump.add`),onClick:o})]})]})})}
function to(e){let{step:t,onChange:n}=e
,r=q(t).map(e=>({text:e,target:tt(t.on,e)}))
,i=m(r)
,a=P(ar(t,i.value),t)?i.value:r
,o=e=>{i.value=e,n(ar(t,e))
}
,s=a.at(-1)?.text===``||a.length>=ca?a:[...a,{text:``}]
;return E(Q,{...e,name:`choices`,isGroup:!0,children:()=>E(`div`,{class:`admin-rows`,children:s.map((e,t)=>E(`div`,{class:`row`,children:[E(`input`,{class:`field`,dir:`auto`,"aria-label":V(`answer`,{number:t+1}),placeholder:V(`answer.new`),value:e.text,onInput:({currentTarget:n})=>o(a.toSpliced(t,1,{...e,text:n.value}))}),e.text&&E(ue,{label:e.text,onRemove:()=>o(a.toSpliced(t,1))})]},t))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=X().anyOf?.find(({title:t})=>t===G(e))
,n=t=>t===`within`&&en(e).length===0||t===`expect`&&q(e).length>0
;return[t,X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:t,onChange:n}){let{steps:r}=e
,a=r[t]??{}
,o=m(a).value
,[s,c]=[G(a),io(a)]
,l={flow:e,index:t,step:a,onChange:e=>n(r.with(t,e))}
,u=c.filter(e=>e===s||no.includes(e)||e in o)
,d=e=>e===`choices`?E(to,{...l},e):E(oa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,p=e=>({disabled:!r[e]||[a,r[e]].some(e=>L(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,a),e)})
;return E(w,{children:[E(`div`,{class:`row flow-head`,children:[E(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${H(a)}`}),E(i,{bare:!0,small:!0,icon:k,iconLabel:V(`moveUp`),...p(t-1)}),E(i,{bare:!0,small:!0,icon:k,class:`flow-down`,iconLabel:V(`moveDown`),...p(t+1)}),E(i,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(ir(r,t),Math.max(0,t-1)),children:V(`remove`)})]}),E(`div`,{class:`admin-notes`,children:E(na,{select:e=>e.filter(f)})}),E(`div`,{class:`admin-fields`,children:[u.map(d),E(sa,{...l,onChange:`if`in a?l.onChange:e=>n(dr(r.with(t,e),t))}),s!==`close`&&E(eo,{...l}),E(ni,{title:V(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),L(a)!==`closed`&&E(oo,{flow:e,index:t,onChange:n})]})]})]})}
function oo({flow:{steps:e},index:t,onChange:n}){let r=m(L(e[t]))
,i=n=>n!==``&&n!==`closed`&&[-1,t].includes(K(e,n))
,a=a=>{r.value=a,i(J(`flow`,a))&&n(lr(e,t,J(`flow`,a)))
}
,o=i(J(`flow`,r.value))?void 0:V(`nameTaken`)
;return E(D,{label:V(`key.step`),value:r.value,error:o,onInput:({currentTarget:e})=>a(e.value)})}
function so({flow:e,selected:t,reached:n,onChange:r}){let{steps:a}=e
,{errors:o}=h(j)
,s=m(null)
,c=m(0)
,[l,u]=[Math.min(t.value,a.length-1),s.value]
;f(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let d=e=>{t.value=e,c.value+=1
}
,p=(e,t)=>{r(e,t!==void 0),t!==void 0&&d(t)
}
,g=u===`closed`||u!==null&&R(a,u.from)
,_=(e,t)=>{let n=e===`closed`?{...t,step:rn}:or(a,t)
,r=e===`closed`?[...a,n]:ur(a,e,n,U(g))
,i=K(r,L(n))
;s.value=null;
let o=G(n)===`pass`?cr(r,i,U(g)):dr(r,i)
;p(ei(o,i,U(g)),i)
}
;return E(w,{children:[E(`div`,{class:`flow-picture`,children:[E(ea,{flow:e,selected:l,reached:n,hasError:e=>A(o,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>s.value=e}),K(a,`closed`)<0&&E(i,{small:!0,bare:!0,icon:T,onClick:()=>s.value=`closed`,children:V(`add.afterChat`)})]}),E(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:E(ao,{flow:e,index:l,onChange:p},`${c.value} ${l}`)}),u&&E(y,{title:V(`add`),onClose:()=>s.value=null,children:E(`div`,{class:`admin-choice-tiles`,children:ln.filter(e=>!g||![`bot`,`close`].includes(e)).map(t=>{let n=an(t,e)
,r=!n&&z(`needs.${t}`)||V(`action.${t}.detail`)
;return E(rr,{icon:ri[t],title:V(`action.${t}`),detail:r,onSelect:n&&(()=>_(u,n))},t)})})})]})}
function co({text:e,onChange:t}){let{errors:n,warnings:r}=h(j)
,i=v(null)
,a=e.split(`
`)
,o=e=>{let t=a.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;i.current?.focus({preventScroll:!0}),i.current?.setSelectionRange(t,t+(a[e-1]?.length??0)),i.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,s=[...n,...r]
,c=e=>e?n.includes(e)?`error`:`warning`:``
;return E(`div`,{class:`flow-wide`,children:[E(`div`,{class:`editor`,dir:`ltr`,children:[E(`div`,{class:`numbers`,"aria-hidden":`true`,children:a.map((e,t)=>E(`div`,{class:c(s.find(({line:e})=>e===t+1)),children:t+1},t))}),E(`textarea`,{ref:i,"aria-label":V(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:a.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),E(`div`,{id:`flow-findings`,class:`admin-notes`,children:s.map((e,t)=>E(`p`,{class:c(e),children:[e.line!==void 0&&E(`button`,{type:`button`,onClick:()=>o(e.line??1),children:V(`line`,{line:e.line})}),E(`span`,{lang:C(e.message),children:oe(S(e.message))})]},t))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:t}){let n=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,r=[...new Set([p.value.slice(0,2),...c])]
;return n.length===0?E(`p`,{class:`soft`,children:V(`needs.service`)}):E(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[E(`p`,{class:`soft`,children:V(`trial.help`)}),E(i,{type:`submit`,children:V(`trial.start`)}),E(`details`,{children:[E(`summary`,{children:V(`trial.circumstances`)}),E(`div`,{class:`admin-rows`,children:[n.length>1&&E(D,{name:`service`,label:V(`trial.service`),choices:n,emptyLabel:V(`trial.anyService`)}),E(D,{name:`at`,type:`datetime-local`,label:V(`trial.at`),defaultValue:uo()}),E(D,{name:`customer`,label:V(`var.nick`),defaultValue:`Maria`}),E(D,{name:`contact.email`,label:V(`var.contact.email`)}),E(D,{name:`customer.language`,label:V(`trial.language`),choices:r.map(e=>({value:e,label:u(e)}))}),[`signedIn`,`unstaffed`].map(e=>E(`label`,{class:`admin-check`,children:[E(`input`,{type:`checkbox`,name:e}),V(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let a=t.includes(`say`)
,o=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,s=e=>lo((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,c=[`solved`,`agent`,`failed`].map(e=>({value:e,label:er({},e)}))
;return E(w,{children:[E(`div`,{class:`row wrap flow-answers`,children:a&&o?.choices.map(e=>E(i,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&E(`form`,{class:`admin-rows`,onSubmit:s(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[E(D,{name:`text`,label:V(`trial.botText`),autocomplete:`off`}),E(D,{name:`result`,label:V(`trial.botResult`),choices:c,emptyLabel:V(`trial.botContinues`)}),E(i,{type:`submit`,small:!0,children:V(`trial.bot`)})]}),t.includes(`respond`)&&E(`form`,{class:`admin-rows`,onSubmit:s(e=>({kind:`respond`,values:e})),children:[n.map(e=>E(D,{name:e,label:un(e),autocomplete:`off`},e)),E(i,{type:`submit`,small:!0,children:V(`trial.respond`)})]}),E(`form`,{class:`row flow-composer`,onSubmit:s(({text:e})=>e&&a?{kind:`say`,text:e}:void 0),children:[E(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!a,"aria-label":V(`trial.write`),placeholder:V(a?`trial.write`:`trial.closed`)}),E(i,{type:`submit`,icon:ie,iconLabel:V(`trial.send`),"aria-disabled":!a})]}),E(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>E(i,{small:!0,onClick:()=>r({kind:e}),children:V(`trial.${e}`)},e))})]})}
function ns(e){let t=m(null)
,n=m(0)
,r=v(null)
,a=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return E(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[E(`div`,{class:`row flow-head`,children:[E(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:V(`trial`)}),t.value&&E(i,{small:!0,bare:!0,onClick:()=>a(t.value),children:V(`trial.restart`)}),t.value&&E(i,{small:!0,bare:!0,onClick:()=>a(null),children:V(`trial.stop`)})]}),E(`div`,{hidden:t.value!==null,children:E(es,{catalog:e.catalog,onStart:a})}),t.value&&E(rs,{...e,script:t.value},n.value)]})}
function rs({name:e,catalog:t,reached:n,script:r}){let i=F()
,a=m([])
,s=v(null)
,c=v(null)
,l=()=>!!i.check.value?.outcome?.errors.length
,{data:u,problem:d}=ee(async()=>{let[t,n]=[i.entries.peek().map(ut),a.peek()]
;if(l()||t.length>0&&!i.isChecked.peek())return c.current;let s={edits:t,script:{...r,actions:n}}
;return{...await o(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:s,timeoutMs:at}),sent:n}},e,JSON.stringify([nt.value,i.isChecked.value&&i.check.value?.input,a.value]))
,p=u.value
;c.current=p,f(()=>s.current?.scrollTo(0,s.current.scrollHeight),[p]),re(()=>(n.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[p]);
let h=e=>{a.value=[...a.value.slice(0,p?.sent===a.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||s.current?.focus()
}
,g=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return E(w,{children:[E(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:s,children:g.map((e,n)=>E(is,{entry:e,catalog:t,pause:e.after_ms-(g[n-1]?.after_ms??0)},n))}),p?.template_errors.map(t=>E(I,{kind:`warning`,children:V(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),l()?E(I,{kind:`warning`,children:V(`trial.invalid`)}):d.value?E(I,{kind:`error`,children:rt(d.value.details)}):p&&E(ts,{trial:p,onAct:h})]})}
function is({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:E(w,{children:[i>0&&E(`p`,{class:`flow-event`,children:V(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return it({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?E(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?E(`b`,{children:[V(`trial.note`),` `]}):E(`span`,{class:`unseen`,children:[t,`: `]}),n]}):E(`p`,{class:`flow-event`,children:V(`trial.${e}`,{name:e===`queued`?lt(r,`queue`,t):t,text:n})})]})}
var as=1e3
;function os({stored:e,values:t,errors:n,warnings:r}){let a=F()
,s=ct(...tr)
,c=m(`diagram`)
,l=m(0)
,u=m(void 0)
,d=m([])
,[f,p,h]=[String(t.toml),t.steps,c.value===`text`]
,{data:g,problem:_}=function(e,t){return ee(async()=>t&&o(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,h?p&&t:f?{toml:f}:void 0)
,[v,y]=[p??g.value?.steps,p?g.value?.toml:f]
,b=P(d.value.at(-1)?.after,t)?d.value:[]
,x=b.at(-1)
,S=(n,r)=>{let i=M({toml:f},`steps`,P(n,g.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=x&&!r&&o-x.at<as
;d.value=s?b.with(-1,{...x,after:i,at:o}):[...b,{before:t,after:i,at:o}].slice(-50),a.put(e,i)
}
,te=()=>{d.value=b.slice(0,-1),x&&a.put(e,x.before)
}
,C=E(`p`,{class:`soft flow-wide`,children:ot(`loading`)})
;return s?E(`div`,{class:`admin-flow`,children:[E(`div`,{class:`row wrap flow-tools`,children:[E(`div`,{class:`flow-views`,role:`group`,"aria-label":V(`view`),children:[`diagram`,`text`].map(e=>E(i,{small:!0,bare:!0,"aria-pressed":c.value===e,onClick:()=>c.value=e,children:V(`view.${e}`)},e))}),!h&&E(i,{small:!0,bare:!0,icon:ne,"aria-disabled":!x,onClick:te,children:V(`undo`)}),E(`span`,{class:`grow`}),E(ss,{name:e.name,catalog:s})]}),E(j.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:_.value?E(`div`,{class:`flow-wide`,children:E(I,{kind:`error`,children:_.value.status===422?V(`unreadable`):rt(_.value.details)})}):h?y===void 0?C:E(co,{text:y,onChange:t=>a.put(e,{toml:t})}):v?E(so,{flow:{steps:v,catalog:s},selected:l,reached:u.value,onChange:S}):C}),E(ns,{name:e.name,catalog:s,reached:u})]}):C}
function ss({name:e,catalog:t}){let n=F()
,i=t(`service`)
,a=i.filter(({values:t})=>t.flow===e)
,o=a.length>0?V(`usedBy`,{services:a.map(({title:e})=>e).join(`, `)}):V(`unused`)
;return E(`div`,{class:a.length>0?void 0:`flow-unused`,children:E(d,{label:o,icon:a.length>0?r:O,worded:!0,form:!0,children:E(`div`,{class:`admin-rows flow-services`,children:[E(`p`,{class:`soft`,children:V(`usedBy.help`)}),i.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return E(se,{checked:a.includes(t),onToggle:()=>n.put(t,M(t.values,`flow`,a.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{os as default};