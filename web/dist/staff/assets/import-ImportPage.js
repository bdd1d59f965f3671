import{$r as r,En as a,Et as $,Hr as e,Jn as i,Qr as t,Sr as o,Tr as s,Tt as c,Ur as v,Ut as S,Vr as d,Zr as f,_t as p,ci as m,dt as h,er as g,hr as _,l,qr as y,ri as b,si as x,u,vr as C,yr as w}from"./shared.js";import{A,T,ut as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var E={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.add_tags":`Add tags`,"field.remove_tags":`Remove tags`,"field.assign_queue":`Assign to queue`,"field.assign_agent":`Assign to agent`,"field.then":`Then (complete or snooze)`,"field.snooze_hours":`Snooze for hours`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=e(E,{de:()=>d(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in E
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(T.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:e,preview:t}){let n=e.choices.value
,r=L.filter(e=>e!==`single_sign_on`||t.single_sign_on)
,i=t.sheet===void 0
,o=t.separator===`	`?j(`format.tab`):`"${t.separator}"`
;return a(`section`,{"aria-labelledby":`import-format`,children:[a(`h2`,{id:`import-format`,children:j(`format`)}),a(`p`,{class:`soft`,children:j(i?`format.found`:`format.header`,{row:t.header_row,separator:o})}),a(`div`,{class:`admin-toolbar`,children:[i&&a($,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:e.isReading.value?n.encoding??t.encoding:t.encoding,onChange:t=>e.choose({encoding:t.currentTarget.value})}),e.kind!==`responses`&&t.units.length>1&&a($,{label:j(`unit`),choices:t.units.map(e=>({value:e,label:e})),value:n.unit??t.unit,onChange:t=>e.choose({unit:t.currentTarget.value})}),e.kind===`agents`&&a($,{label:j(`passwords`),choices:r.map(e=>({value:e,label:j(`passwords.${e}`)})),value:n.passwords,onChange:t=>e.choose({passwords:t.currentTarget.value})})]}),i&&t.samples.length>0&&a(O,{kind:t.encoding_guessed?`warning`:`info`,children:[t.encoding_guessed&&a(`p`,{children:j(`encoding.guessed`)}),a(`p`,{children:[j(`encoding.samples`),` `,a(`b`,{children:t.samples.map(v).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:t}){let{columns:n}=e.choices.value
,r=t.columns.some(({sample:e})=>e)
,i=t.columns.filter(({sample:e})=>e||!r||t.errors.length>0)
,o=i.filter(({field:e})=>!e).length
;return a(`section`,{"aria-labelledby":`import-columns`,children:[a(`h2`,{id:`import-columns`,children:j(`columns`)}),o>0&&a(O,{kind:`warning`,children:j(`columns.ignored`,{count:o})}),a(`table`,{class:`admin-table import-columns`,children:[a(`thead`,{children:a(`tr`,{children:[a(`th`,{scope:`col`,children:j(`column`)}),a(`th`,{scope:`col`,children:j(`column.header`)}),a(`th`,{scope:`col`,children:j(`column.sample`)}),a(`th`,{scope:`col`,children:j(`column.field`)})]})}),a(`tbody`,{children:i.map(r=>a(`tr`,{children:[a(`th`,{scope:`row`,children:r.letter}),a(`td`,{children:v(r.header)}),a(`td`,{class:`soft`,children:v(r.sample)}),a(`td`,{children:a(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:r.letter}),value:n[r.letter]??r.field??``,onChange:t=>e.choose({columns:{...n,[r.letter]:t.currentTarget.value}}),children:[a(`option`,{value:``,children:j(`column.ignore`)}),z(r,t).map(e=>a(`option`,{value:e,children:N(e)},e))]})})]},r.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(e){this.choices=r({passwords:`temporary`,columns:{}}),this.preview=r(null),this.sheets=r([]),this.isReading=r(!1),this.skipsInvalid=r(!1),this.error=r(``),this.progress=r(null),this.isRetrying=r(!1),this.result=r(null),this.hasSavedPasswords=r(!1),this.rows=f(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=f(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=f(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=o(),this.kind=e
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.read();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.read()}
async read(){this.generation+=1;
let{generation:e,kind:t,file:n}=this
;if(!n)return;let{columns:r,...i}=this.choices.peek()
,a=Object.entries(r).map(([e,t])=>[`column.${e}`,t||` `])
,s={...i,...Object.fromEntries(a)}
;this.isReading.value=!0,this.error.value=``;
let c={token:g.peek()?.token??``,path:{kind:t},query:s,file:n,timeoutMs:W}
,v=await _(`POST /v1/admin/import/{kind}/preview`,c).catch(t=>(e===this.generation&&(this.error.value=K(t)),null))
;e===this.generation&&(this.preview.value=v?function(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}(t,v):null,v&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=o())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&A(t.version)
}catch(e){let t=e instanceof C&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):K(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let a=0
;a<t.length;a+=n){this.progress.value=a;
let o={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${a}`},body:{rows:t.slice(a,a+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,s=await w(()=>i(`POST /v1/admin/import/{kind}/apply`,o),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...s,imported:r.imported+s.imported,rejected:[...r.rejected,...s.rejected]}
}return r}
}
,K=e=>e instanceof C&&!e.retryable&&e.status!==401?p(e.message):h(e)
,q=50
;function J({column:e,field:t,cause:n,value:r,message:i}){let a=t?N(t):``
;return`${e?j(a?`problem.column`:`problem.letter`,{letter:e,field:a}):a&&`${a}:`} ${j(`cause.${n}`,{value:r,message:s(p(i))})}`.trim()}
function Y({rows:e,order:t,label:n}){let r=y(0)
,i=Math.min(r.value,Math.max(0,Math.ceil(e.length/q)-1))*q
,o=e.slice(i,i+q)
,s=[...new Set([...t,...o.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,v=e=>r.value=Math.max(0,i/q+e)
;return e.length===0?a(`p`,{class:`soft`,children:j(`preview.empty`)}):a(m,{children:[a(`section`,{class:`import-rows`,tabIndex:0,"aria-label":n,children:a(`table`,{class:`admin-table`,children:[a(`thead`,{children:a(`tr`,{children:[a(`th`,{scope:`col`,children:j(`row`)}),a(`th`,{scope:`col`,children:j(`status`)}),s.map(e=>a(`th`,{scope:`col`,children:N(e)},e))]})}),a(`tbody`,{children:o.map(({row:e,status:t,values:n,changed:r,problems:i})=>a(`tr`,{class:t,children:[a(`th`,{scope:`row`,children:e}),a(`td`,{class:`import-status`,children:[a(`b`,{children:j(`status.${t}`)}),t===`changed`&&a(`p`,{class:`soft`,children:j(`changes`,{fields:r.map(N).join(`, `)})}),i.map(e=>a(`p`,{children:J(e)},J(e)))]}),s.map(e=>a(`td`,{children:a(`bdi`,{children:/^(email|phone|mobile)/.test(e)?n[e]?.replaceAll(` ::: `,`, `):n[e]})},e))]},e))})]})}),e.length>q&&a(`div`,{class:`import-pages`,children:[a(c,{small:!0,"aria-disabled":i===0,onClick:()=>v(-1),children:j(`pages.previous`)}),a(`span`,{role:`status`,children:j(`pages.position`,{from:i+1,to:i+o.length,count:e.length})}),a(c,{small:!0,"aria-disabled":i+q>=e.length,onClick:()=>v(1),children:j(`pages.next`)})]})]})}
var X=[`new`,`changed`,`unchanged`,`invalid`]
,Z=r(new G(`agents`))
,Q=g.peek()?.agent
;t(()=>{let e=g.value?.agent??Q
;e!==Q&&(Z.value=new G(`agents`)),Q=e
}),addEventListener(`beforeunload`,e=>Z.peek().isUnfinished.peek()&&e.preventDefault());
function n(){let e=Z.value
,[t,n]=[e.preview.value,e.result.value]
;return a(k,{title:D(`page.import`),class:`import`,children:n?a(re,{job:e,result:n}):a(m,{children:[a(`fieldset`,{disabled:e.progress.value!==null,children:[a(ee,{job:e}),t&&a(R,{job:e,preview:t}),t&&a(B,{job:e,preview:t})]}),t&&a(te,{job:e,preview:t}),e.error.value&&a(O,{kind:`error`,children:e.error.value}),t&&t.errors.length===0&&a(ne,{job:e,invalid:t.counts.invalid})]})})}
function ee({job:e}){let t=Object.fromEntries(Object.entries(P[e.kind]).filter(([e])=>F(e)))
,n=e.preview.value?.counts
;return a(`section`,{children:[a(`p`,{children:j(`intro`)}),a(`div`,{class:`admin-toolbar`,children:[a($,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:e.kind,onChange:e=>Z.value=new G(e.currentTarget.value)}),a($,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:t}})=>t?.[0]&&e.open(t[0])},e.kind),e.sheets.value.length>1&&a($,{label:j(`sheet`),choices:e.sheets.value.map(e=>({value:e,label:e})),value:e.choices.value.sheet??e.preview.value?.sheet??``,onChange:t=>e.choose({sheet:t.currentTarget.value,columns:{}})}),a(c,{icon:S,onClick:()=>l(`${e.kind}.csv`,[Object.keys(t).map(N),Object.values(t)]),children:j(`template`)})]}),a(`p`,{role:`status`,class:`import-counts`,children:e.isReading.value?j(`reading`):n&&j(`counts`,n)})]})}
function te({job:e,preview:t}){let n=y(null)
,r=n.value??(t.counts.invalid>0?`invalid`:``)
;return a(`section`,{"aria-labelledby":`import-preview`,"aria-busy":e.isReading.value,children:[a(`h2`,{id:`import-preview`,children:j(`preview`)}),t.errors.map(e=>a(O,{kind:`error`,children:s(p(e))},e)),t.warnings.map(e=>a(O,{kind:`warning`,children:s(p(e))},e)),a(`div`,{class:`admin-toolbar`,children:a($,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${t.rows.length})`,choices:X.map(e=>({value:e,label:`${j(`status.${e}`)} (${t.counts[e]})`})),value:r,onChange:e=>n.value=e.currentTarget.value})}),a(Y,{label:j(`kind.${e.kind}`),rows:r?t.rows.filter(({status:e})=>e===r):t.rows,order:t.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},r)]})}
function ne({job:e,invalid:t}){let[n,r]=[e.progress.value,e.rows.value.length]
;return n===null?a(`section`,{children:[t>0&&a(`label`,{class:`import-skip`,children:[a(`input`,{type:`checkbox`,checked:e.skipsInvalid.value,onChange:t=>e.skipsInvalid.value=t.currentTarget.checked}),j(`skip`,{count:t})]}),a(`div`,{class:`import-pages`,children:[a(c,{primary:!0,disabled:r===0||e.isBlocked.value||e.isReading.value,onClick:()=>e.apply(),children:j(`apply`,{count:r})}),e.isBlocked.value&&a(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):a(`section`,{children:[a(`progress`,{"aria-labelledby":`import-progress`,max:r,...e.kind===`contacts`?{value:n}:{}}),a(`p`,{id:`import-progress`,role:`status`,children:e.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:n,count:r})})]})}
function re({job:e,result:t}){let{imported:n,version:r,passwords:i,rejected:o}=t
,s=b(null)
;return x(()=>s.current?.focus(),[]),a(`section`,{children:[a(`h2`,{ref:s,tabIndex:-1,children:j(`done`,{count:n})}),r!==void 0&&a(`p`,{children:j(`done.version`,{version:String(r)})}),i.length>0&&a(O,{kind:`warning`,children:j(`done.passwords`,{count:i.length})}),o.length>0&&a(`h3`,{children:j(`done.rejected`)}),o.length>0&&a(Y,{rows:o,order:[],label:j(`done.rejected`)}),a(`div`,{class:`admin-toolbar`,children:[i.length>0&&a(c,{primary:!0,icon:S,onClick:()=>{u(i),e.hasSavedPasswords.value=!0
},children:j(`done.download`)}),a(c,{disabled:e.isUnfinished.value,onClick:()=>Z.value=new G(e.kind),children:j(`again`)})]})]})}
export{n as default};