import{Br as o,Dr as le,E as n,En as r,Er as i,Fn as a,Fr as e,Jn as s,Mt as c,Pr as l,Vn as u,Xr as d,_r as f,at as p,b,ei as h,it as g,lt as _,ot as v,qr as y,r as m,rt as D,ti as S,tn as C,ur as w,vr as T,vt as E,x,xn as O,yn as k,yt as A}from"./shared.js";import{L,z}from"./talk.js";var N=e({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.services":`Services (brands)`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>l(()=>import(`./articles-de.js`),[],import.meta.url)})
,P=3e5
,F=e=>e.field&&e.detail?T(_(e.detail)):v(e)
,I=e=>b({article:``,view:``,...e},{step:!0})
,j=e=>({"If-Match":String(e)})
,R=()=>u(`GET /v1/knowledge/articles`,{timeoutMs:P})
,M=(e,t)=>u(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
,B=500
,V=[`title`,`text`,`language`,`url`,`units`,`services`,`questions`,`internal`]
,H=[`removed`,`changed`,`added`]
;function U({title:e,children:t}){return k(`div`,{class:`row`,children:[k(`h2`,{class:`grow cut`,dir:`auto`,children:e}),t,k(E,{bare:!0,icon:c,iconLabel:N(`back`),onClick:()=>I({})})]})}
var W=({text:e})=>e?k(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function G({label:e,checked:t,onChange:n}){return k(`label`,{class:`row`,children:[k(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var K=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function q({list:e,units:t,onChange:n}){let i=[...new Set([...e.units,...t])]
;return i.length<2?null:k(`fieldset`,{children:[k(`legend`,{children:[k(`b`,{children:N(`field.units`)}),` `,e.may_share&&k(`span`,{class:`soft`,children:N(`units.hint`)})]}),k(`div`,{class:`row wraps`,children:i.map(e=>k(G,{label:f(e,r.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function ee({list:e,services:t,onChange:n}){let r=[...new Set([...e.services,...t])]
;return r.length<2&&t.length===0?null:k(`fieldset`,{children:[k(`legend`,{children:[k(`b`,{children:N(`field.services`)}),` `,k(`span`,{class:`soft`,children:N(`units.hint`)})]}),k(`div`,{class:`row wraps`,children:r.map(e=>k(G,{label:a(e),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function J({title:e,rows:t,open:n}){return t.length===0?null:k(`details`,{class:`article-changes`,open:n,children:[k(`summary`,{children:e}),k(`ul`,{children:[t.slice(0,B).map(([e,t],n)=>k(`li`,{children:[k(`bdi`,{children:e}),` `,k(`span`,{class:`soft`,children:t})]},n)),t.length>B&&k(`li`,{class:`soft`,children:N(`more`,{count:t.length-B})})]})]})}
function Y({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){return k(S,{children:[k(J,{title:N(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,T(_(t))]),open:t.some(({error:e})=>e)}),k(J,{title:N(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,T(_(t))]),open:!0}),k(J,{title:N(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),k(J,{title:N(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),H.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[N(n?`field.internal`:`public`),(e=>V.filter(t=>e.includes(t)).map(e=>N(`field.${e}`)))(t).join(`, `)].filter(Boolean).join(` · `)])
;return k(J,{title:N(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&k(`p`,{children:N(`same`)})]})}
function te(e){let{id:t,list:n,reload:r}=e
,i=p(async()=>t?M(t):null,t,n.version)
,[a,o]=[i.data.value,i.problem.value]
;return t&&!a?k(W,{text:o?D(o,F):``}):k(ne,{...e,stored:a,reload:()=>r().then(()=>i.load())})}
function ne({id:e,list:t,reload:n,saved:r,stored:i}){let a=y(()=>new w(`sessionStorage`,`holdfast.articles.${s.peek()?.agent}.`),[])
,c=o(a.get(e)??null)
,{content:l,from:d}=c.value??{content:i??{title:``,text:``,units:K(t)},from:i}
,{busy:f,error:p,run:b}=g(F)
,v=o(!1)
,D=t.articles.find(t=>t.id===e)?.editable===!1
,S=t=>{[c.value,r.value]=[t,null],a.set(e,t)
}
,C=e=>S({from:d,content:{...l,...e}})
;h(()=>{let e=m()
;e&&!D&&C({questions:[...new Set([...l.questions??[],e])]})
},[]);
let x=async t=>{let{version:i,articles:a}=await R()
,o=a.map(e=>e.id)
,s=o.includes(e)?await M(e,i):null
;if(JSON.stringify(s)!==JSON.stringify(d))return S({content:l,from:s}),p.value=N(`conflict`),n();let c=e||function(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}(l.title,o)
,f={path:{article:c},header:j(i),timeoutMs:P}
,{changes:b,warnings:h=[]}=t?await u(`PUT /v1/knowledge/articles/{article}`,{...f,body:t}):await u(`DELETE /v1/knowledge/articles/{article}`,f)
;await n(),S(null);
let g=h.map(({message:e})=>N(`warning`,{message:T(_(e))}))
;b.some(({masked:e})=>e)&&g.push(N(`masked`)),r.value={id:c,notes:g},t&&e||I(t?{article:c}:{})
}
,O=()=>{v.value&&b(()=>x(null)),v.value=!v.value
}
;return k(`form`,{class:`article-form`,"aria-busy":f.value,onSubmit:e=>{e.preventDefault(),b(()=>x(l))
},children:[k(U,{title:i?.title??N(`new`),children:e&&k(`span`,{class:`soft small-text cut`,children:N(`id`,{id:e})})}),k(`fieldset`,{disabled:D||f.value,children:k(re,{list:t,content:l,onChange:C})}),k(`p`,{class:`soft`,children:N(D?`foreign`:`personal`)}),k(W,{text:p.value}),k(`div`,{class:`row wraps`,hidden:D,children:[k(E,{primary:!0,type:`submit`,children:N(`save`)}),c.value&&k(E,{bare:!0,onClick:()=>S(null),children:N(`discard`)}),k(`span`,{class:`grow soft`,role:`status`,children:r.value?.id===e&&[N(`saved`),...r.value.notes].join(` `)}),e&&k(E,{bare:!v.value,onClick:O,children:N(v.value?`delete.sure`:`delete`)})]})]})}
function re({list:e,content:t,onChange:n}){let r=e=>({label:N(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return k(S,{children:[k(A,{...r(`title`),required:!0,maxLength:300}),k(`div`,{class:`pair`,children:[k(A,{...r(`text`),hint:`Markdown`,required:!0,lines:10}),k(`section`,{class:`labelled article-preview`,"aria-label":N(`preview`),children:[k(`span`,{class:`label`,children:N(`preview`)}),k(L,{text:t.text,markdown:!0})]})]}),k(A,{label:N(`field.questions`),hint:N(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),k(`div`,{class:`pair`,children:[k(A,{...r(`url`),hint:N(`optional`),type:`url`}),k(A,{...r(`language`),hint:N(`language.hint`)})]}),k(q,{list:e,units:t.units??[],onChange:e=>n({units:e})}),k(ee,{list:e,services:t.services??[],onChange:e=>n({services:e})}),k(G,{label:N(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var ie=24<<20
,X=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,Z=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ae(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:Z(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(N(`import.unreadable`,{name:Z(e)})),r.readAsDataURL(X.test(e.name)?e:new Blob)
})}
function oe({list:e,reload:t}){let n=o({files:[],units:K(e)})
,r=o(null)
,i=o(``)
,{busy:a,error:s,run:c}=g(F)
,{files:l,prune:d,overwrite:f,units:p=[],base_url:b}=n.value
,h=e=>{[n.value,r.value,i.value]=[{...n.value,...e},null,``]
}
,_=async()=>{r.value=await u(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:n.value,timeoutMs:P})
}
,v=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(Z(e)))
;h({files:[]}),t.reduce((e,t)=>e+(X.test(t.name)?t.size:0),0)>ie?s.value=N(`import.tooLarge`):(h({files:await Promise.all(t.map(ae)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await _())
}
,y=async({version:e})=>{r.value=null;
let a=await u(`POST /v1/knowledge/import`,{header:j(e),body:n.value,timeoutMs:P})
;h({files:[]}),await t(),i.value=N(`applied`,{count:a.changes.length,version:a.version})
}
,m=r.value
;return k(`form`,{"aria-busy":a.value,onSubmit:e=>{e.preventDefault(),c(()=>m?y(m):_())
},children:[k(U,{title:N(`import.title`)}),k(`p`,{class:`soft`,children:[N(`import.formats`),` `,N(`personal`)]}),k(`fieldset`,{disabled:a.value,children:[k(`div`,{class:`row wraps`,children:[k(Q,{label:N(`import.files`),onChoose:e=>void c(()=>v(e))}),k(Q,{label:N(`import.folder`),onChoose:e=>void c(()=>v(e)),isFolder:!0}),l.length>0&&k(`span`,{class:`soft`,children:N(`import.chosen`,{count:l.length})})]}),k(A,{label:N(`import.base`),hint:N(`import.base.hint`),type:`url`,value:b??``,onInput:({currentTarget:e})=>h({base_url:e.value})}),k(q,{list:e,units:p,onChange:e=>h({units:e})}),k(G,{label:N(`import.overwrite`),checked:f===!0,onChange:e=>h({overwrite:e})}),k(G,{label:N(p.length>0&&p.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:d===!0,onChange:e=>h({prune:e})})]}),k(W,{text:s.value}),m&&k(Y,{result:m}),k(`div`,{class:`row`,children:[l.length>0&&m?.changes.length!==0&&k(E,{primary:!0,type:`submit`,children:m?N(`apply`,{count:m.changes.length}):N(`import.check`)}),k(`span`,{role:`status`,children:a.value?N(`working`):i.value})]})]})}
function Q({label:e,isFolder:t,onChoose:n}){let r=d(null)
;return k(S,{children:[k(E,{onClick:()=>r.current?.click(),children:e}),k(`input`,{ref:r,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{n([...e.files??[]]),e.value=``
}})]})}
function se({list:e,reload:t}){let n=o(0)
,r={before:n.value||e.version+1}
,{data:a}=p(()=>u(`GET /v1/knowledge/versions`,{query:r}),String(r.before))
,s=o(null)
,{busy:c,error:l,run:d}=g(F)
,f=async e=>{let t=await u(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:P})
;s.value={version:e,result:t}
}
,b=async(e,r)=>{await u(`POST /v1/knowledge/restore`,{header:j(r),body:{version:e},timeoutMs:P}),[s.value,n.value]=[null,0],await t()
}
,[h,_]=[s.value,a.value?.versions.at(-1)?.version??0]
;return k(`form`,{"aria-busy":c.value,children:[k(U,{title:N(`versions`)}),k(W,{text:l.value}),e.version===0&&k(`p`,{class:`soft`,children:N(`versions.none`)}),k(`ul`,{class:`article-versions`,children:a.value?.versions.map(({version:t,at:n,author:r})=>k(`li`,{children:[k(`div`,{class:`row`,children:[k(`b`,{children:N(`version`,{version:t})}),k(`span`,{class:`grow soft`,children:[i(n),` · `,O(r.replace(/^\w+:/,``))]}),t===e.version?k(`span`,{class:`chip`,children:N(`versions.active`)}):k(E,{small:!0,onClick:()=>void d(()=>f(t)),children:N(`versions.compare`)})]}),h?.version===t&&k(Y,{result:h.result}),h?.version===t&&h.result.changes.length>0&&k(`div`,{children:k(E,{primary:!0,onClick:()=>void d(()=>b(t,h.result.version)),children:N(`versions.restore`,{version:t})})})]},t))}),k(`div`,{class:`row`,children:[n.value>0&&k(E,{onClick:()=>n.value=0,children:N(`versions.newest`)}),_>1&&k(E,{onClick:()=>n.value=_,children:N(`versions.older`)})]})]})}
var $=200
,ce=5e3
;function t({tabs:e}){let t=p(R,``)
,{article:n=``,view:r}=x.value
,[i,a]=[t.data.value,t.problem.value]
,s=o(null)
,c=()=>t.load()
;return h(()=>void z(),[]),h(()=>{let e=i?.search===`indexing`||i?.search===`failing`?setTimeout(c,ce):void 0
;return()=>clearTimeout(e)},[i]),k(`main`,{class:`library articles ${n||r?`edits`:``}`,children:[k(`h1`,{class:`unseen`,children:N(`title`)}),k(`div`,{class:`entries`,children:[e,i&&k(ue,{list:i,open:n}),a&&k(`p`,{class:`empty`,role:`alert`,children:D(a)})]}),k(`div`,{class:`leaf`,children:[i&&r===`import`&&k(oe,{list:i,reload:c}),i&&r===`versions`&&k(se,{list:i,reload:c}),i&&(n||r===`new`)&&k(te,{id:n,list:i,reload:c,saved:s},n),i&&!n&&!r&&k(`p`,{class:`empty`,children:N(i.articles.length?`choose`:`intro`)})]})]})}
function ue({list:e,open:t}){let r=o(``)
,i=n(r.value)
,a=e.articles.filter(({id:e,title:t})=>n(`${t} ${e}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return k(S,{children:[k(`div`,{class:`row`,children:[k(`input`,{type:`search`,class:`field`,"aria-label":N(`find`),placeholder:N(`find`),onInput:({currentTarget:e})=>r.value=e.value}),k(E,{icon:C,onClick:()=>I({view:`new`}),children:N(`new`)})]}),k(`div`,{class:`row article-tools`,children:[k(`span`,{class:`grow soft small-text`,role:`status`,children:[N(`count`,{count:a.length}),` · `,N(`search.${e.search}`,{error:e.search_error??``})]}),k(E,{small:!0,onClick:()=>I({view:`import`}),children:N(`import`)}),k(E,{small:!0,onClick:()=>I({view:`versions`}),children:N(`versions`)})]}),k(`ul`,{children:[a.slice(0,$).map(({id:e,title:n,language:r,internal:i,embedding_failed:a})=>k(`li`,{children:k(`button`,{type:`button`,"aria-current":t===e||void 0,onClick:()=>I({article:e}),children:[k(`span`,{class:`row`,children:[k(`span`,{class:`cut grow`,dir:`auto`,children:n}),r&&k(`span`,{class:`soft small-text`,children:le(r)}),i&&k(`span`,{class:`small-text article-internal`,children:N(`field.internal`)})]}),a&&k(`span`,{class:`soft small-text`,children:N(`search.rejected`)})]})},e)),a.length>$&&k(`li`,{class:`empty`,children:N(`narrow`)})]})]})}
export{t as Articles};